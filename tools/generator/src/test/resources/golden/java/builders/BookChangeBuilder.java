package builders;

import io.doudou.service.Change;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.util.Optional;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Builds a {@link Library.BookChange}. Not thread-safe. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@SuppressWarnings({"deprecation", "removal"})
@NullUnmarked
final class BookChangeBuilder {

    private Change<String> title = Change.none();

    private Change<Optional<String>> remark = Change.none();

    /** Starts without values. */
    public BookChangeBuilder() {}

    /** Starts with the values of a record. */
    public BookChangeBuilder(Library.BookChange original) {
        this.title = original.title();
        this.remark = original.remark();
    }

    public BookChangeBuilder title(String title) {
        this.title = Change.to(title);
        return this;
    }

    public BookChangeBuilder remark(String remark) {
        this.remark = Change.to(Optional.ofNullable(remark));
        return this;
    }

    public Library.BookChange build() {
        return new Library.BookChange(title, remark);
    }
}
