package replies;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import java.util.List;
import java.util.Optional;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link BookService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class BookServiceJson {

    static final JsonCodec<BookService.Book> BOOK =
            JsonCodec.of(BookServiceJson::readBook, BookServiceJson::writeBook);

    static final JsonCodec<List<BookService.Book>> LIST_OF_BOOK =
            JsonCodec.of(BookServiceJson::readListOfBook, BookServiceJson::writeListOfBook);

    static final JsonCodec<Optional<BookService.Book>> OPTIONAL_OF_BOOK =
            JsonCodec.of(BookServiceJson::readOptionalOfBook, BookServiceJson::writeOptionalOfBook);

    static final JsonCodec<String> STRING = JsonCodec.of(JsonReader::string, JsonWriter::value);

    static final JsonCodec<BookService.Ticket> TICKET =
            JsonCodec.of(BookServiceJson::readTicket, BookServiceJson::writeTicket);

    private static final JsonFields BOOK_FIELDS =
            JsonFields.none().required("id").required("title");

    private static final JsonFields TICKET_FIELDS = JsonFields.none().required("number");

    private BookServiceJson() {}

    private static BookService.Book readBook(JsonReader in) {
        long id = 0L;
        String title = null;
        var object = in.object(BOOK_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.longValue();
                case 1 -> title = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new BookService.Book(id, title);
    }

    private static void writeBook(JsonWriter out, BookService.Book value) {
        out.beginObject();
        out.name(BOOK_FIELDS, 0);
        out.value(value.id());
        out.name(BOOK_FIELDS, 1);
        out.value(value.title());
        out.endObject();
    }

    private static List<BookService.Book> readListOfBook(JsonReader in) {
        return in.list(BookServiceJson::readBook);
    }

    private static void writeListOfBook(JsonWriter out, List<BookService.Book> value) {
        out.list(value, BookServiceJson::writeBook);
    }

    private static Optional<BookService.Book> readOptionalOfBook(JsonReader in) {
        return Optional.ofNullable(in.takeNull() ? null : readBook(in));
    }

    private static void writeOptionalOfBook(JsonWriter out, Optional<BookService.Book> value) {
        if (value.isEmpty()) {
            out.nullValue();
        } else {
            writeBook(out, value.get());
        }
    }

    private static BookService.Ticket readTicket(JsonReader in) {
        int number = 0;
        var object = in.object(TICKET_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> number = in.intValue();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new BookService.Ticket(number);
    }

    private static void writeTicket(JsonWriter out, BookService.Ticket value) {
        out.beginObject();
        out.name(TICKET_FIELDS, 0);
        out.value(value.number());
        out.endObject();
    }
}
