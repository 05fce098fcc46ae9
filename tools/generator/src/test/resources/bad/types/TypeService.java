package types;

import io.doudou.service.Change;
import io.doudou.service.Created;
import io.doudou.service.Download;
import io.doudou.service.IfUnknown;
import io.doudou.service.JsonText;
import io.doudou.service.Service;
import io.doudou.service.Upload;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Service
public interface TypeService {
    void postDate(Date date); // ! java.util.Date cannot be serialized: write java.time.Instant

    void postTwo(
            ArrayList<String> names, // ! java.util.ArrayList cannot be serialized: write List
            Number anything); // ! java.lang.Number cannot be serialized: write BigDecimal

    CompletableFuture<String> getLater(); // ! java.util.concurrent.CompletableFuture cannot be serialized: write the value itself; methods may block

    Stream<String> getStream(); // ! java.util.stream.Stream cannot be serialized: write List

    void postRaw(List list); // ! java.util.List needs its type arguments: write List<E>

    void postWild(List<? extends Number> list); // ! ? extends java.lang.Number can be any type: use a concrete type

    void postKeys(Map<UUID[], String> map); // ! the keys of a JSON object are strings: write a String, a number, an enum, a UUID or a time as the key

    void postStream(InputStream in); // ! java.io.InputStream cannot be serialized: write Upload to receive a file, Download to send one

    void postClass(Mutable value); // ! types.TypeService.Mutable cannot be serialized: write a record with the same parts, or a ValueConverter that @ConvertedBy names

    void postInterface(Open value); // ! types.TypeService.Open cannot be serialized: write a record, or make it a sealed interface of records

    void postShape(Shape shape); // ! types.TypeService.Round cannot be sent as a Shape: make it a record

    void getPrimitive(@Nullable int number); // ! int is never null: write @Nullable Integer

    void postTwice(Optional<Optional<String>> text); // ! an Optional can already be absent: write it without @Nullable and without a second Optional

    void postArray(List<String>[] lists); // ! an array of a generic type is not safe: write List<List<String>>

    void postFiles(Map<String, Upload> files); // ! an Upload or List<Upload> must be a parameter of its own

    List<Download> getFiles(); // ! a Download must be the whole result of a method

    void postCollection(Box<Iterable<String>> box); // ! java.lang.Iterable cannot be serialized: write List

    void postGrowing(Growing<String> growing);

    void postChange(Change<String> change); // ! a Change can only be a component of a record

    List<Created<String>> getCreated(); // ! a Created must be the whole result of a method

    void postMarked(Marked marked);

    record Marked(
            @JsonText String text, // ! @JsonText is for long, BigInteger and BigDecimal: remove it
            Twice twice) {} // ! Twice has @IfUnknown on two constants: keep one of them

    enum Twice {
        @IfUnknown
        ONE,
        @IfUnknown
        TWO
    }

    record Box<T>(T content) {}

    record Growing<T>(@Nullable Growing<Box<T>> next) {} // ! this generic type is infinitely recursive: simplify it

    class Mutable {}

    interface Open {}

    sealed interface Shape permits Round {}

    enum Round implements Shape {
        CIRCLE
    }
}
