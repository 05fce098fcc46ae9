package replies;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link BookService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class BookServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private BookServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("replies").fromJava();
        shapes.record("Book")
                .field("id", Cardinality.ONE, FieldKind.INT64)
                .field("title", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Ticket").field("number", Cardinality.ONE, FieldKind.INT32);
        shapes.record("PostBookRequest").field("title", Cardinality.ONE, FieldKind.STRING);
        shapes.record("PostShelfRequest").field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Empty");
        shapes.record("BookRequest").field("id", Cardinality.ONE, FieldKind.INT64);
        shapes.record("PostLoginRequest").field("user", Cardinality.ONE, FieldKind.STRING);
        shapes.value("ListOfBook").field("value", Cardinality.MANY, "Book");
        shapes.record("GetOwnerRequest").field("Authorization", Cardinality.ONE, FieldKind.STRING);
        shapes.value("String").field("value", Cardinality.ONE, FieldKind.STRING);
        shapes.record("PostCleaningRequest");
        shapes.record("GetFavouriteRequest").field("user", Cardinality.ONE, FieldKind.STRING);
        shapes.value("OptionalOfBook").field("value", Cardinality.OPTIONAL, "Book");
        shapes.procedure("BookService.PostBook", "PostBookRequest", "Book");
        shapes.procedure("BookService.PostShelf", "PostShelfRequest", "Empty");
        shapes.procedure("BookService.Book", "BookRequest", "Book");
        shapes.procedure("BookService.PostLogin", "PostLoginRequest", "Empty");
        shapes.procedure("BookService.PostImport", "ListOfBook", "Ticket");
        shapes.procedure("BookService.GetOwner", "GetOwnerRequest", "String");
        shapes.procedure("BookService.PostCleaning", "PostCleaningRequest", "Empty");
        shapes.procedure("BookService.GetFavourite", "GetFavouriteRequest", "OptionalOfBook");
        return shapes.build();
    }
}
