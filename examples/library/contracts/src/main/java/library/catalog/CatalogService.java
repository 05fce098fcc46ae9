package library.catalog;

import io.doudou.fault.Fault;
import io.doudou.service.Content;
import io.doudou.service.Created;
import io.doudou.service.Get;
import io.doudou.service.Patch;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Put;
import io.doudou.service.Service;

import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;

import java.util.List;
import java.util.Optional;

/** The books of the library. */
@Public
@Service
public interface CatalogService {

    /**
     * Lists books, sorted by title.
     *
     * @param search a part of the title or author; if absent, all books are listed
     */
    @PermitAll
    @Get("/books")
    List<Book> findBooks(Optional<String> search);

    /**
     * One book.
     *
     * @throws Fault 404 book.unknown when there is none
     */
    @PermitAll
    @Get("/books/{id}")
    Book getBook(long id);

    /** Adds a book. */
    @RolesAllowed("librarian")
    @Post("/books")
    Created<Book> addBook(NewBook book);

    /** Updates some fields of a book. */
    @RolesAllowed("librarian")
    @Patch("/books/{id}")
    Book changeBook(long id, BookChange change);

    /** Stores the cover of a book, in place of an earlier one. */
    @RolesAllowed("librarian")
    @Put("/books/{id}/cover")
    void putCover(long id, @Content("image/png") byte[] image);

    /**
     * The cover of a book.
     *
     * @throws Fault 404 cover.unknown when it has none
     */
    @PermitAll
    @Get("/books/{id}/cover")
    @Content("image/png")
    byte[] getCover(long id);
}
