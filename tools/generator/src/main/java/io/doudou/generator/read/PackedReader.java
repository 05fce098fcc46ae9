package io.doudou.generator.read;

import io.doudou.generator.model.Method;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Topics;
import io.doudou.generator.model.Type;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Reads an interface of {@code @Packed} messages. Like topics, they are records under names. */
public final class PackedReader extends ModelReader {

    public static final String PACKED = "io.doudou.wellknown.Packed";

    public PackedReader(Elements elements, Options options, SourceFiles sources) {
        super(elements, options, sources);
    }

    public static boolean appliesTo(TypeElement type) {
        return type.getEnclosedElements().stream().anyMatch(each -> Annotations.has(each, PACKED));
    }

    /** Reads the interface. The result is valid only if {@link #problems} is empty. */
    public Topics read(TypeElement type) {
        var site = Site.of(type);
        if (!(type.getEnclosingElement() instanceof PackageElement)) {
            reading.reportError(
                    site, "@Packed is for a top-level interface: move it out of the other type");
        }
        var messages =
                ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                        .map(each -> message(each, site.at(each)))
                        .toList();
        var methods = messages.stream().map(Topics.Topic::method).toList();
        if (messages.stream().map(Topics.Topic::name).distinct().count() < messages.size()) {
            reading.reportError(site, "two methods have the same @Packed name: keep one of them");
        }
        return new Topics(contract(type, "", methods, Set.of()), messages);
    }

    private Topics.Topic message(ExecutableElement method, Site here) {
        var name = Annotations.text(method, PACKED).orElse("");
        var use = declarations.types().read(method.getReturnType(), List.of(), here);
        // Only the numbers of a .proto file are the same in every program.
        boolean isMessage =
                use.type() instanceof Type.RecordRef record
                        && declarations.components(record).stream()
                                .allMatch(each -> each.wire().isFromProto());
        if (!isMessage || !name.matches("[\\w.]+") || !method.getParameters().isEmpty()) {
            reading.reportError(
                    here,
                    "each method here returns a record from a .proto file: write"
                            + " @Packed(\"shop.v1.Order\") Order order()");
        }
        var body = Parameter.body("message", use, here.origin());
        return new Topics.Topic(
                Method.taking(body, method.getSimpleName().toString(), "", false, here.origin()),
                name,
                "",
                "",
                Optional.empty());
    }
}
