package bookshop;

import static bookshop.BookTable.BOOK;

import io.doudou.data.Page;
import io.doudou.data.PageOf;
import io.doudou.fault.Fault;

/** Books kept in a table. */
record StoredBooks(BookDao books) implements Books {

    @Override
    public Book getBook(long id) {
        return books.get(id)
                .orElseThrow(() -> new Fault(404, "book.unknown", "there is no book " + id));
    }

    @Override
    public PageOf<Book> listBooks(String text, int page) {
        return books.page(books.containing(text), Page.of(page, 20), BOOK.TITLE);
    }
}
