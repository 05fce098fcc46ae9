package io.doudou.generator.shape;

import io.doudou.comparison.Conversions;
import io.doudou.comparison.Location;
import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Member;
import io.doudou.contract.Section;
import io.doudou.generator.model.AccessRule;
import io.doudou.generator.model.BodyKind;
import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Hints;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Success;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Topics;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Verb;
import io.doudou.generator.model.Wire;
import io.doudou.generator.model.Wrapper;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a service, topics or a table as a section of a contract. Its only numbers are those
 * from {@code .proto} files.
 */
public final class SectionReader {

    /** The contract file has larger and negative numbers of constants as an attribute. */
    private static final int CONSTANT_MAX = 10_000;

    private static final ReleaseNumber ABSENT_EMBEDDED_SINCE =
            ReleaseNumber.of("0.5.0").orElseThrow();

    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final Pattern SQL_DEFAULT = Pattern.compile("(?i)\\bdefault\\b");
    private static final Pattern SQL_CASCADE = Pattern.compile("(?i)on\\s+delete\\s+cascade");

    private final Service service;
    private final String javaName;
    private final List<Block> blocks = new ArrayList<>();
    private final Map<Location, Origin> origins = new HashMap<>();

    private SectionReader(Service service) {
        this(service, service.javaName().canonicalName());
    }

    private SectionReader(Service service, String javaName) {
        this.javaName = javaName;
        this.service = service;
        service.declarations().forEach(each -> blocks.add(type(each)));
    }

    /** A section, the model that it comes from, and the source positions of its lines. */
    public record Described(Section section, Service model, Map<Location, Origin> origins) {}

    public static Described read(Service service) {
        var reader = new SectionReader(service);
        service.methods().forEach(reader::method);
        return reader.described(Section.Kind.SERVICE, service.name());
    }

    public static Described read(Topics topics) {
        var reader = new SectionReader(topics.contract());
        topics.list().forEach(reader::topic);
        return reader.described(Section.Kind.TOPICS, "");
    }

    /** The sections of a table and of the tables of its children. */
    public static List<Described> readWithChildren(Table table, String scope, Contract released) {
        var own =
                new SectionReader(table.contract())
                        .row(
                                table,
                                new Attributes().add(Attribute.ENCODING, scope).map(),
                                released);
        return Stream.concat(Stream.of(own), childrenOf(table, released)).toList();
    }

    private static Stream<Described> childrenOf(Table owner, Contract released) {
        return owner.children().stream()
                .flatMap(list ->
                        Stream.concat(
                                Stream.of(read(owner, list, released)),
                                childrenOf(list.table(), released)));
    }

    /** The section is named after the generated table, which exists as long as the list does. */
    private static Described read(Table owner, Table.Children list, Contract released) {
        var contract = list.table().contract();
        var attributes =
                new Attributes()
                        .add(Attribute.OWNER, owner.name())
                        .flag(Attribute.CASCADES, cascades(list));
        return new SectionReader(contract, contract.javaName().canonicalName() + "Table")
                .row(list.table(), attributes.map(), released);
    }

    private static boolean cascades(Table.Children list) {
        return list.table().rules().foreignKeys().stream()
                .filter(each -> each.column().equals(list.foreignKey().name()))
                .anyMatch(each -> SQL_CASCADE.matcher(each.options()).find());
    }

    private Described row(Table table, Map<Attribute, String> attributes, Contract released) {
        var columns = table.columns().stream().map(each -> column(table, each, released)).toList();
        blocks.add(new Block(Block.Kind.ROW, table.name(), attributes, columns));
        return described(Section.Kind.TABLE, table.name());
    }

    private Described described(Section.Kind kind, String name) {
        return new Described(new Section(kind, javaName, name, blocks), service, origins);
    }

    private void method(Method method) {
        boolean isProcedure = Procedures.isProcedure(service, method);
        var members = new ArrayList<Member>();
        method.parameters().forEach(each -> addLeaves(method, each, false, members));
        var result =
                new Attributes()
                        .add(Attribute.ENCODING, method.settings().mediaType())
                        .add(Attribute.ENCODING, method.settings().xmlType());
        members.add(unnamed(Member.Kind.RETURNS, method.result(), result));
        service.settings()
                .errors()
                .ifPresent(errors ->
                        members.add(
                                unnamed(
                                        Member.Kind.FAILS,
                                        TypeUse.of(errors.type()),
                                        new Attributes())));
        var attributes =
                new Attributes()
                        .add(Attribute.ROUTE, method.verb() + " " + method.path())
                        .add(
                                Attribute.PROCEDURE,
                                isProcedure ? Procedures.endpoint(service, method) : "")
                        .add(Attribute.STATUS, status(method.success()))
                        .add(
                                Attribute.ENCODING,
                                method.consumes() == BodyKind.MULTIPART ? "multipart" : "");
        service.settings()
                .version()
                .ifPresent(it -> attributes.add(Attribute.VERSION, it.header() + ":" + it.value()));
        addRules(method, attributes);
        locate(method.name(), "", method.origin());
        blocks.add(new Block(Block.Kind.METHOD, method.name(), attributes.map(), members));
    }

    private static void addRules(Method method, Attributes attributes) {
        boolean isWrite = method.verb() == Verb.POST || method.verb() == Verb.PATCH;
        attributes
                .add(Attribute.ACCESS, access(method.accessRule()))
                .flag(Attribute.PUBLIC, method.settings().isPublic())
                .flag(Attribute.IDEMPOTENT, isWrite && method.idempotent() && !method.once())
                .flag(Attribute.ONCE, method.once())
                .add(Attribute.SUNSET, method.settings().sunset());
    }

    private static String access(AccessRule rule) {
        return switch (rule.kind()) {
            case UNSAID -> "";
            case ANYONE -> "anyone";
            case LOGGED_IN -> "logged-in";
            case IN_ROLE ->
                    "roles:"
                            + rule.roles().stream()
                                    .map(role -> role.replace("%", "%25").replace(",", "%2C"))
                                    .sorted()
                                    .distinct()
                                    .collect(Collectors.joining(","));
            case NOBODY -> "nobody";
        };
    }

    private static String status(Success success) {
        int status = success.form() == Success.Form.CREATED ? CREATED : success.status();
        return status == 0 || status == OK ? "" : String.valueOf(status);
    }

    /** The components of an optional record in the query are optional, too. */
    private void addLeaves(
            Method method, Parameter parameter, boolean isOptional, List<Member> members) {
        var use = parameter.use();
        if (!parameter.components().isEmpty()) {
            parameter
                    .components()
                    .forEach(
                            each -> addLeaves(method, each, isOptional || use.nullable(), members));
            return;
        }
        var kind = kind(method, parameter);
        var name = kind == Member.Kind.TAKES ? "" : parameter.wireName();
        var attributes =
                ValueText.attributes(
                        use,
                        parameter.required() && !isOptional,
                        parameter.hints(),
                        parameter.wire());
        attributes.add(
                Attribute.LIMITS,
                parameter.required() && isOptional ? "required-in-its-record" : "");
        attributes.flag(Attribute.DEPRECATED, parameter.origin().isDeprecated());
        locate(method.name(), name, parameter.origin());
        members.add(
                new Member(
                        kind,
                        name,
                        ValueText.type(use),
                        number(parameter.wire()),
                        attributes.map()));
    }

    private static Member.Kind kind(Method method, Parameter parameter) {
        return switch (parameter.place()) {
            case PATH -> Member.Kind.PATH;
            case QUERY -> Member.Kind.QUERY;
            case FORM -> Member.Kind.FORM;
            case HEADER -> Member.Kind.HEADER;
            case COOKIE -> Member.Kind.COOKIE;
            case FILE -> Member.Kind.FILE;
            case CONTENT -> Member.Kind.TAKES;
            case BODY -> Procedures.hasOnlyBody(method) ? Member.Kind.TAKES : Member.Kind.BODY;
        };
    }

    private void topic(Topics.Topic topic) {
        var event = unnamed(Member.Kind.EVENT, topic.event().use(), new Attributes());
        locate(topic.qualifiedName(), "", topic.method().origin());
        blocks.add(
                new Block(
                        Block.Kind.TOPIC,
                        topic.qualifiedName(),
                        new Attributes()
                                .add(Attribute.KEY, key(topic))
                                .add(Attribute.METHOD, topic.method().name())
                                .flag(Attribute.DEPRECATED, topic.method().deprecated())
                                .map(),
                        List.of(event)));
    }

    /** The key's name on the wire, if it is a component. */
    private String key(Topics.Topic topic) {
        return topic.event().use().type() instanceof Type.RecordRef event
                ? service.record(event).components().stream()
                        .filter(each -> each.name().equals(topic.key()))
                        .map(Component::wireName)
                        .findFirst()
                        .orElse(topic.key())
                : topic.key();
    }

    private Member column(Table table, Table.Column column, Contract released) {
        var sql = column.sql();
        var size = column.size();
        boolean isOptional =
                (column.is(Table.Trait.NULLABLE) && !staysRequired(column, released))
                        || column.is(Table.Trait.GENERATED)
                        || SQL_DEFAULT.matcher(sql.type() + " " + sql.options()).find();
        var attributes =
                new Attributes()
                        .flag(Attribute.KEY, column.is(Table.Trait.KEY))
                        .flag(Attribute.OPTIONAL, isOptional)
                        .flag(Attribute.DEPRECATED, column.origin().isDeprecated())
                        .add(Attribute.ENCODING, sql.type())
                        .add(Attribute.ENCODING, ordinals(column.use().type()))
                        .add(Attribute.ENCODING, conversion(column.use().value().type()))
                        .add(
                                Attribute.LIMITS,
                                size.length() == 0 ? "" : "max-size:" + size.length())
                        .add(
                                Attribute.LIMITS,
                                size.precision() == 0
                                        ? ""
                                        : "max-digits:" + (size.precision() - size.scale()))
                        .add(
                                Attribute.LIMITS,
                                size.precision() + size.scale() == 0
                                        ? ""
                                        : "max-fraction:" + size.scale());
        locate(table.name(), column.name(), column.origin());
        return new Member(
                Member.Kind.COLUMN,
                column.name(),
                // A record may lack a key or a tenant that its column always has.
                column.is(Table.Trait.NULLABLE)
                                || !(column.is(Table.Trait.TENANT)
                                        || column.use().type().isWrapped())
                        ? ValueText.type(column.use())
                        : ValueText.type(new TypeUse(column.use().type(), false, List.of())),
                Member.NO_NUMBER,
                attributes.map());
    }

    /**
     * Before 0.5.0, the columns of a nullable embedded record were required. A project with such
     * defaults keeps its file.
     */
    private boolean staysRequired(Table.Column column, Contract released) {
        return !column.use().nullable()
                && ABSENT_EMBEDDED_SINCE.isAfter(service.options().defaults())
                && released.section(javaName).stream()
                        .flatMap(it -> it.blocks().stream())
                        .filter(it -> it.kind() == Block.Kind.ROW)
                        .flatMap(it -> it.members().stream())
                        .anyMatch(it ->
                                it.name().equals(column.name())
                                        && !it.has(Attribute.OPTIONAL)
                                        && !it.has(Attribute.REMOVED));
    }

    /** Another order of these constants would give the stored numbers another meaning. */
    private static String ordinals(Type type) {
        var wrappers = type instanceof Type.Scalar scalar ? scalar.wrappers() : List.<Wrapper>of();
        for (var wrapper : wrappers) {
            if (wrapper.form() instanceof Wrapper.ByConstant(_, var names, _) && !names.isEmpty()) {
                return "ordinals:" + String.join("/", names);
            }
        }
        return "";
    }

    /** The commands of earlier releases would take these words for a changed encoding. */
    private String conversion(Type type) {
        if (!(type instanceof Type.Scalar scalar)
                || !scalar.isWrapped()
                || !StricterRule.RULES_IN_STATEMENTS.binds(service.options().defaults())) {
            return "";
        }
        return switch (scalar.wrappers().getLast().form()) {
            case Wrapper.ByConstant(_, _, var codes) -> Conversions.ofCodes(codes);
            case Wrapper.ByConverter(var converter, var unwrap, _) ->
                    unwrap.equals("convertToDatabaseColumn")
                            ? Conversions.ofConverter(converter.simpleName())
                            : "";
            case Wrapper.ByComponent _ -> "";
        };
    }

    private Block type(Declaration declaration) {
        return switch (declaration) {
            case Declaration.RecordType record -> record(record);
            case Declaration.EnumType type ->
                    new Block(
                            Block.Kind.ENUM,
                            type.name(),
                            fallback(type),
                            type.constants().stream().map(SectionReader::constant).toList());
            case Declaration.ChoiceType choice ->
                    new Block(
                            Block.Kind.SEALED,
                            choice.name(),
                            choice.unknown().isEmpty()
                                    ? Map.of(Attribute.DISCRIMINATOR, choice.discriminator())
                                    : Map.of(
                                            Attribute.DISCRIMINATOR,
                                            choice.discriminator(),
                                            Attribute.FALLBACK,
                                            ""),
                            choice.variants().stream().map(SectionReader::subtype).toList());
        };
    }

    /** Names the constant, unless it is never sent in place of another. */
    private static Map<Attribute, String> fallback(Declaration.EnumType type) {
        return type.constants().stream()
                .filter(each -> each.name().equals(type.unknown()))
                .findFirst()
                .map(each -> Map.of(Attribute.FALLBACK, type.isOpen() ? "" : each.wireName()))
                .orElse(Map.of());
    }

    private Block record(Declaration.RecordType record) {
        var attributes =
                new Attributes()
                        .flag(Attribute.CLOSED, record.closed() || service.options().strict());
        record.foreign()
                .discriminators()
                .forEach(each ->
                        attributes.add(Attribute.ENCODING, each.member() + ":" + each.values()));
        var fields = record.components().stream().map(each -> field(record, each)).toList();
        return new Block(Block.Kind.RECORD, record.name(), attributes.map(), fields);
    }

    private Member field(Declaration.RecordType record, Component component) {
        var rules = record.foreign();
        var attributes =
                ValueText.attributes(
                                component.use(),
                                component.required(),
                                component.hints(),
                                component.wire())
                        .add(
                                Attribute.ENCODING,
                                rules.readOnly().contains(component.name()) ? "read-only" : "")
                        .add(
                                Attribute.ENCODING,
                                rules.writeOnly().contains(component.name()) ? "write-only" : "")
                        .add(
                                Attribute.ENCODING,
                                rules.notSent().contains(component.name()) ? "not-sent" : "");
        var nulls = component.use().nullable() ? component.hints().nulls() : Hints.Nulls.WRITTEN;
        attributes
                .flag(Attribute.DEPRECATED, component.origin().isDeprecated())
                .flag(Attribute.OMITS_NULL, nulls == Hints.Nulls.REFUSED)
                .add(Attribute.OMITS_NULL, nulls == Hints.Nulls.OMITTED ? "writing" : "");
        locate(record.name(), component.wireName(), component.origin());
        return new Member(
                Member.Kind.FIELD,
                component.wireName(),
                ValueText.type(component.use()),
                number(component.wire()),
                attributes.map());
    }

    private static Member constant(Declaration.Constant constant) {
        var attributes = new Attributes().flag(Attribute.FIXED, constant.wire().isFromProto());
        int number = number(constant.wire());
        if (constant.wire().isFromProto() && (number < 0 || number > CONSTANT_MAX)) {
            number = Member.NO_NUMBER;
            attributes.add(Attribute.ENCODING, Integer.toString(constant.wire().number()));
        }
        return new Member(Member.Kind.CONSTANT, constant.wireName(), "", number, attributes.map());
    }

    private static Member subtype(Declaration.Variant variant) {
        return new Member(
                Member.Kind.SUBTYPE,
                variant.tag(),
                variant.type().name(),
                Member.NO_NUMBER,
                Map.of());
    }

    private static Member unnamed(Member.Kind kind, TypeUse use, Attributes attributes) {
        return new Member(kind, "", ValueText.type(use), Member.NO_NUMBER, attributes.map());
    }

    private static int number(Wire wire) {
        return wire.number() >= 0 && !wire.isOneof() ? wire.number() : Member.NO_NUMBER;
    }

    private void locate(String block, String member, Origin origin) {
        origins.put(new Location(javaName, block, member), origin);
    }
}
