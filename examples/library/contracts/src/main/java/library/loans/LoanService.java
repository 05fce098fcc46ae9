package library.loans;

import io.doudou.fault.Fault;
import io.doudou.service.Created;
import io.doudou.service.Get;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Service;

import jakarta.annotation.security.RolesAllowed;

import java.util.List;

// region: interface
/** Lends books to members. */
@Public
@RolesAllowed("reader")
@Service
public interface LoanService {

    /** A request to borrow a book. */
    record Request(long bookId) {}

    /**
     * Lends a book to the caller, for two weeks.
     *
     * @throws Fault 409 book.away when all copies are on loan
     */
    @Post("/loans")
    Created<Loan> lend(Request request);

    /**
     * Takes a book back from the caller. Taking it back again changes nothing.
     *
     * @throws Fault 404 loan.unknown when there was no such loan
     */
    @Post("/loans/{id}/return")
    Loan takeBack(long id);

    /** The books that the caller has. */
    @Get("/loans")
    List<Loan> findLoans();
}
// endregion
