package library.loans.service;

import static library.loans.service.StoredLoanTable.STORED_LOAN;

import static java.util.stream.Collectors.toSet;

import io.doudou.call.Caller;
import io.doudou.data.Database;
import io.doudou.fault.Fault;
import io.doudou.service.Created;

import library.catalog.Book;
import library.catalog.CatalogService;
import library.loans.Loan;
import library.loans.LoanEvents;
import library.loans.LoanService;
import library.loans.ReminderEvents;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Stores loans in a database. The catalog may run in this process or in another. */
final class StoredLoans implements LoanService {

    private static final String ALL_ON_LOAN = "All copies are on loan.";
    private static final Duration LOAN_PERIOD = Duration.ofDays(14);

    private final CatalogService catalog;
    private final LoanEvents events;
    private final ReminderEvents reminders;
    private final Database database;
    private final StoredLoanDao loans;
    private final InstantSource clock;

    StoredLoans(
            CatalogService catalog,
            LoanEvents events,
            ReminderEvents reminders,
            Database database,
            InstantSource clock) {
        this.catalog = catalog;
        this.events = events;
        this.reminders = reminders;
        this.database = database;
        this.loans = StoredLoanDao.of(database);
        this.clock = clock;
    }

    // region: lend
    @Override
    public Created<Loan> lend(Request request) {
        // For an unknown book, the catalog's fault propagates to our caller.
        var book = catalog.getBook(request.bookId());
        return database.transaction(() -> {
            var onLoan = copiesOnLoan(book.id());
            int copy =
                    IntStream.rangeClosed(1, book.copies())
                            .filter(number -> !onLoan.contains(number))
                            .findFirst()
                            .orElseThrow(() -> new Fault(409, "book.away", ALL_ON_LOAN));
            var loan = loans.insert(newLoan(book, copy));
            events.copiesChanged(new LoanEvents.Copies(book.id(), onLoan.size() + 1));
            return Created.at("/loans/" + loan.id(), loan.shown());
        });
    }

    // endregion

    private static long reader() {
        return Long.parseLong(Caller.current().name());
    }

    private StoredLoan newLoan(Book book, int copy) {
        var due = clock.instant().plus(LOAN_PERIOD).truncatedTo(ChronoUnit.SECONDS);
        return new StoredLoan(0, book.id(), copy, book.title(), reader(), due, null, false);
    }

    private Set<Integer> copiesOnLoan(long bookId) {
        var isOnLoan = STORED_LOAN.BOOK_ID.eq(bookId).and(STORED_LOAN.COPY.isNotNull());
        return loans.select(isOnLoan).stream().map(StoredLoan::copy).collect(toSet());
    }

    @Override
    public Loan takeBack(long id) {
        return database.transaction(() -> {
            var loan =
                    loans.get(id)
                            .filter(each -> each.memberId() == reader())
                            .orElseThrow(() ->
                                    new Fault(404, "loan.unknown", "There is no loan " + id + "."));
            if (loan.returned() != null) {
                return loan.shown();
            }
            var now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            loans.update(loan.returned(now));
            int stillOnLoan = copiesOnLoan(loan.bookId()).size();
            events.copiesChanged(new LoanEvents.Copies(loan.bookId(), stillOnLoan));
            return loan.returned(now).shown();
        });
    }

    @Override
    public List<Loan> findLoans() {
        var isTheirs = STORED_LOAN.MEMBER_ID.eq(reader()).and(STORED_LOAN.RETURNED.isNull());
        return loans.select(isTheirs, STORED_LOAN.DUE.asc()).stream()
                .map(StoredLoan::shown)
                .toList();
    }

    /** Sends one reminder for each overdue book. */
    void remind() {
        var isOverdue =
                STORED_LOAN
                        .RETURNED
                        .isNull()
                        .and(STORED_LOAN.IS_REMINDED.isFalse())
                        .and(STORED_LOAN.DUE.lt(clock.instant()));
        for (var loan : loans.select(isOverdue)) {
            database.transaction(() -> {
                // The book may have come back since the select.
                var isStillOverdue = STORED_LOAN.ID.eq(loan.id()).and(isOverdue);
                if (loans.updateWhere(isStillOverdue, loan.reminded()) > 0) {
                    reminders.overdue(
                            new ReminderEvents.Overdue(
                                    loan.id(), loan.memberId(), loan.title(), loan.due()));
                }
            });
        }
    }
}
