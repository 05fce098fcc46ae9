package io.doudou.release;

import io.doudou.option.Settings;

/**
 * The rules that would break programs which worked with an earlier release. The property {@code
 * doudou.defaults} names the release whose defaults a project has. A project that breaks a later
 * rule gets a warning, and any other an error.
 *
 * <p>A new rule names the release that is being prepared, and gets a row in the manual's page on
 * upgrades. {@code doudou upgrade} prints its summary.
 */
public enum StricterRule {
    UNAPPLIED_TABLE_ATTRIBUTES(
            "0.2.0",
            "attributes of @Table, @Column and the like that do not reach the table, such as length"
                    + " on an enum or strategy = SEQUENCE"),
    UNAPPLIED_ANNOTATIONS(
            "0.3.0",
            "constraints and annotations of other frameworks that Doudou does not apply, such as"
                    + " @JsonProperty or @RequestHeader"),
    DEPLOY_REMOVES_EDITS("0.3.0", "svc deploy removes settings that were added by hand"),
    RUN_GRADLE_BESIDE_MAVEN("0.3.0", "doudou run also starts Gradle builds beside Maven projects"),
    RUN_DEBUG_OPTIONS("0.3.0", "--debug and --ide are options of doudou run, not of the program"),
    PROTO_SERVICES_IN_SVC_HTTP(
            "0.3.0", "svc http also writes classes and documents for services of .proto files"),
    LOSSY_DAO_CALLS(
            "0.3.0",
            "at run time: an upsert of version 0 over a later one, an updatePresent that skips 0,"
                    + " false or an empty value, and a DAO's stream inside a transaction"),
    POSTPONED_CONSTRAINTS(
            "0.3.0",
            "no error, but a warning: Tables.update leaves new constraints and defaults of existing"
                    + " columns to doudou ddl"),
    UNKNOWN_OPTIONAL_CONSTANTS(
            "0.3.0", "at run time: an unknown enum constant in an optional value of a response"),
    FIXED_SEGMENT_FOR_VARIABLE(
            "0.3.0",
            "at run time: a client with a path such as /users/me, where the service has"
                    + " /users/{name}"),
    THIRD_PARTY_METADATA(
            "0.3.0",
            "no error, but a warning: a @Remote service at a configured address gets no metadata,"
                    + " unless GDD_CLIENT_METADATA_FORWARD lists it"),
    STARTED_TRACES(
            "0.3.0",
            "no error, but more traces: a call without a traceparent gets one that is marked as"
                    + " sampled"),
    SHARED_TRUST(
            "0.3.0",
            "no error, but wider trust: GDD_CLIENT_TRUST also applies to token issuers, Consul,"
                    + " etcd and Eureka"),
    WRITE_ONLY_IN_EVENTS("0.3.0", "a component with @WriteOnly in an event"),
    GATEWAY_FILTERS(
            "0.3.0",
            "no error, but check your guards: a gateway's filters no longer see a gRPC call as"
                    + " /Notes/Report or a WebSocket as GET, but only by the verb and path of its"
                    + " route"),
    GATEWAY_LIMITS(
            "0.3.0",
            "at run time, in a gateway: an entry of GDD_RATE_ROUTES without verb and path; with"
                    + " filters, JSON or a form above its own GDD_HTTP_BODY_BYTES_MAX"),
    GATEWAY_PREFIXES(
            "0.3.0",
            "no error, but other headers: a gateway moves redirects and cookies below their prefix,"
                    + " redirects a GET of the bare prefix, and passes on a WebSocket's Origin"),
    FILTERS_KEEP_ROUTE(
            "0.3.0",
            "at run time: a service's filter that changes verb or path to those of another route"),
    METRICS_PAGE(
            "0.3.0",
            "no error, but check your scrapers: a gateway's metrics are only on GDD_MANAGE_PORT,"
                    + " and response_status is untyped"),
    CONSOLE_TOKEN(
            "0.3.0",
            "at run time, without a management login: a local request for traces, dead letters or a"
                    + " change that lacks the console's token"),
    SHARED_SETTINGS(
            "0.3.0",
            "no error, but other settings: a service also reads and deploys the .env files above it"
                    + " in its repository"),
    CONTRACT_RULES(
            "0.4.0",
            "once svc contract has run: a weaker access rule, a renamed queue or job, a new"
                    + " component of a PUT, and waivers that name no break"),
    UPSTREAM_REFUSALS(
            "0.4.0",
            "at run time: another service's uncaught request.invalid or unknown route becomes a"
                    + " 502"),
    QUERY_NAMES_IN_ANY_CASE(
            "0.4.0",
            "no error: with doudou.json=tolerant, names of JSON members and query parameters match"
                    + " in any case"),
    DECLARED_NAME(
            "0.4.0",
            "no error, but another name: a service without GDD_SERVICE_NAME or Kubernetes files is"
                    + " packed and pushed under the name in its @Service"),
    UNCLEAR_LIBRARY_TRANSACTIONS(
            "0.4.0",
            "at run time: a library's transaction that hides its beginning, ends without a commit"
                    + " or rollback after other code wrote in it, or outlasts Spring's timeout; a"
                    + " write that a library drops, or sends outside of its transaction"),
    UNAPPLIED_DATA_ANNOTATIONS(
            "0.4.0",
            "@Transactional in a class that is no bean, and callbacks such as @PrePersist in a"
                    + " table's record"),
    CONSTRAINTS_OF_ROWS(
            "0.4.0",
            "at run time: a DAO's write of a value that breaks a constraint such as @Positive;"
                    + " @Size and @Digits widen a column"),
    PRIVATE_ERROR_TEXTS(
            "0.4.0",
            "no error: without a management login, /health and /go-doudou/queues show error texts"
                    + " only on this machine"),
    DUPLICATE_COLUMNS("0.4.0", "two components of a table's record with one column"),
    QUERIES_BY_NAME(
            "0.4.0",
            "at run time: fetchInto fills a record by name, and refuses a missing column or a value"
                    + " that does not fit"),
    ANNOTATED_DEFAULT_METHODS(
            "0.4.0", "@Topic, @Get or the like on a default method, where it does nothing"),
    COMPETING_RECEIVERS(
            "0.4.0", "at the start: different receivers of one topic and queue in one application"),
    EQUAL_VERSIONS(
            "0.4.0",
            "at the start: two methods with one route and @Version, beside a third version"),
    INCOMPLETE_EVENTS(
            "0.4.0",
            "at run time: an event of an unknown sender that lacks a required value, one of"
                    + " go-micro with only other members than its record, and a tombstone without"
                    + " onTombstone, become dead letters; a record that fits the attributes of a"
                    + " CloudEvent gets its data"),
    NATS_SUBJECTS(
            "0.4.0",
            "at run time, on NATS: a subscription with a wildcard, and the header Nats-Msg-Id; a"
                    + " consumer's subjects without a receiver become dead letters"),
    UNDECLARED_RELATIONS(
            "0.4.0",
            "a component of a table's record whose type has @Table or @Embeddable, without an"
                    + " annotation that says how it is stored"),
    DRAINED_FOR_ALL_CALLERS(
            "0.4.0",
            "no error, but fewer calls: a drained or unready node is critical in Consul and DOWN in"
                    + " Eureka, where callers of earlier releases no longer find it"),
    WEIGHTS_BY_DEFAULT(
            "0.4.0",
            "no error, but other shares: without GDD_CLIENT_SELECTOR, the weights of nodes count"),
    HTTPS_PORT_NAMES(
            "0.4.0",
            "no error, but TLS: a Kubernetes port named https, without an appProtocol, is called"
                    + " with TLS"),
    UNREADABLE_JSON_UPDATES(
            "0.4.0", "at run time: an update over a JSON document that the record cannot read"),
    PROTO_READS_NOT_RETRIED(
            "0.4.0",
            "no error, but fewer retries: a Get method of a .proto file needs an"
                    + " idempotency_level"),
    AMBIGUOUS_CLOUD_EVENTS(
            "0.5.0",
            "at run time: a CloudEvent whose attributes and data both fit the receiver's record"
                    + " becomes a dead letter"),
    ADD_LOGIN_MARKS(
            "0.5.0", "after doudou add login, a service refuses to start until it has an issuer"),
    GROUPS_AS_ROLES(
            "0.5.0", "at run time: a token's groups count as roles only if a setting names them"),
    PROGRAM_FOLDER(
            "0.5.0",
            "no error, but other settings: a main method or test that an IDE starts in the root"
                    + " uses the .env and the database of its module"),
    SYSTEM_MODEL(
            "0.5.0",
            "no error, but more settings: doudou run and svc deploy give the programs of a system"
                    + " their queues, identities and keys, and its gateway names types by their"
                    + " service; two services with one public route stop the build"),
    TESTS_AS_PRODUCTION(
            "0.5.0",
            "in a TestSystem: a program with needs-login has its login, and calls between services"
                    + " pass call filters and have only the credentials of production"),
    LOCAL_POSTGRES(
            "0.5.0",
            "no error, but another address: doudou add postgresql names a server that the commands"
                    + " and tests run themselves"),
    HISTORY_OVER_HTTP(
            "0.5.0",
            "at the start: from() or fromBeginning() with the broker http, which has no earlier"
                    + " events"),
    CLIENT_CERTIFICATES(
            "0.5.0",
            "at the start: an unusable GDD_CLIENT_TLS_KEY; and wider trust: clients trust the JDK's"
                    + " authorities beside GDD_CLIENT_TRUST"),
    INNODB_READ_COMMITTED(
            "0.5.0",
            "no error, but fewer locks: on MySQL and MariaDB a transaction is read committed, as on"
                    + " PostgreSQL, unless it or the URL names a level"),
    ONCE_TERMS(
            "0.5.0",
            "at run time, with @Once or once(): a transaction whose terms the inbox does not have"
                    + " is refused; such work takes only a part of the pool, and may idle for a"
                    + " minute"),
    ONCE_CHAINS(
            "0.5.0",
            "no error, but other keys: with @Once or once(), the keys of calls and the ids of"
                    + " events are the same in each attempt, and metadata such as org tells tenants"
                    + " apart"),
    ENUMERATED_VALUES(
            "0.5.0",
            "no error, but other values: a column stores the @EnumeratedValue of a constant, not"
                    + " its name; update its rows first"),
    ACTORS_IN_EVENTS(
            "0.5.0",
            "no error, but another header: an event has the name of the user whose request caused"
                    + " it"),
    TRANSLATED_FAULTS(
            "0.5.0",
            "no error, but other texts: the code of a fault is a key of ValidationMessages, and a"
                    + " caller's languages after English do not count"),
    MIGRATION_VERSIONS("0.5.0", "two migrations with one version"),
    SCHEMA_AGREEMENT(
            "0.6.0",
            "a record whose table or column is missing or cannot hold its values stops svc pack and"
                + " svc push; a missing one keeps a node from becoming ready; doudou run takes back"
                + " an edited migration in the project's own database, and runs without a"
                + " half-typed one"),
    ONE_WAY_TO_TEST(
            "0.6.0",
            "in tests: a temporary database of each service's kind replaces that of development, a"
                + " missing server is a failure, and a TestSystem's calls have retries and circuit"
                + " breakers; new databases of the project's PostgreSQL sort by language"),
    THIRD_PARTIES(
            "0.6.0",
            "no error, but other responses: a third party's refusal is a 502 for your caller, and a"
                    + " gateway sends a third party no cookies and no Authorization"),
    OMITTED_NULLS(
            "0.6.0",
            "no error, but more requests: a member with @OmitNull accepts null; doudou name refuses"
                    + " -o"),
    IGNORED_SETTINGS(
            "0.6.0",
            "at startup: an empty live setting, and GDD_LOG_PATH beside a configured logging"
                    + " library; OTEL_ settings of .env files reach OpenTelemetry"),
    CLOSED_BY_DEFAULT(
            "0.6.0",
            "an access rule on a class that is no service, or lost by a method that is declared"
                + " again; at run time: gRPC reflection needs the authentication of the methods; a"
                + " packed folder accepts only the protocols of .env.example, unless a setting"
                + " names others"),
    MEANT_ROUTES(
            "0.6.0",
            "at run time: a path variable whose value leads to another route, such as an empty last"
                    + " one; a body that a DELETE would drop"),
    REPLICATED_EVENTS(
            "0.6.0",
            "no error, but a wait: an outbox keeps an event until a replica of Redis has it"),
    CONSISTENT_EVENTS(
            "0.6.0",
            "one @Key in two topics of an interface, and one receiver of two topics whose events"
                + " have one id; at run time: an event that is published during a transaction, but"
                + " not through its outbox"),
    HANDLERS_RUN_TO_END(
            "0.6.0",
            "no error, but longer work: a caller that leaves no longer interrupts a method that may"
                    + " write"),
    TRANSACTIONS_ACROSS_THREADS(
            "0.6.0",
            "at run time: a write of a virtual thread that an open transaction has started or given"
                    + " its call scope, or of a second Database object; Uninterruptible joins the"
                    + " transaction; a write or Caller.current() in a parallel stream or a future"
                    + " without an executor"),
    CLOSED_TENANTS(
            "0.6.0",
            "with tenants: a table without @TenantId or @Shared, a natural key without the tenant,"
                + " a database user that bypasses row security, and SQL that nothing limits to the"
                + " tenant; unique and foreign keys include the tenant"),
    RULES_IN_STATEMENTS(
            "0.6.0",
            "a statement of jOOQ that never runs; at run time: an update or delete without a"
                + " filter, a bound value against a constraint, also inside JSON, an unguarded"
                + " subtraction from a column that must not be negative, a calculation with a"
                + " converted number, and a write through a DSLContext of your own; a jOOQ write"
                + " sets the version and the audit columns"),
    RENDERED_DEPLOYMENT(
            "0.6.0",
            "svc push writes the Kubernetes files of each environment into the folder deploy, from"
                + " .env.example and the profile; svc deploy refuses a wrong value; the contract"
                + " file records the wiring of a system; at run time: a missing required setting"),
    CONTEXT_OF_THREADS(
            "0.7.0",
            "a callback that may get the context of another request; at run time: a write on a"
                    + " thread that a request has started without Parallel, and a transaction that"
                    + " returns a lazy result"),
    COMPUTED_VALUES(
            "0.7.0",
            "at run time: a value that the database computes against a constraint; on MySQL and"
                    + " MariaDB, assignments read old values"),
    WORK_FOR_ALL_TENANTS(
            "0.7.0",
            "at run time, in Tenant.ALL: a call that would see only one tenant, and a filter, join"
                    + " or group by a natural key; a lazy query of a view for another tenant"),
    UNREAD_BODIES(
            "0.7.0",
            "at run time: a body that a method would drop, and a merge patch that would empty"
                    + " members which it does not name"),
    CONTEXT_OF_TASKS(
            "0.8.0",
            "more callbacks and callers that may be of another request; at run time: a write, a"
                    + " call with @Once or Caller.current() in any thread pool without Parallel; a"
                    + " part of a transaction in Caller.PROGRAM.run; == of callers"),
    REPEATED_CALLS(
            "0.8.0",
            "a call with @Once that a retry would get wrong: with a changing argument, undone"
                    + " before a throw, or in an idempotent method; at run time: such a call in a"
                    + " receiver without once()"),
    MIXED_TENANTS(
            "0.8.0",
            "a cache of a tenant's rows whose key lacks the tenant; at run time, in Tenant.ALL: a"
                    + " seek by a natural key"),
    IDS_IN_BODIES("0.8.0", "at run time: a body whose id differs from the id in the path"),
    SHIPPED_PROFILES(
            "0.8.0",
            "doudou run in a shell whose GDD_ENV names a deployed environment; shipping two"
                    + " services that apply different migrations to one database"),
    BLANK_PATTERN(
            "0.8.0",
            "no error, but another document: the pattern of @NotBlank allows no-break spaces, as"
                    + " the server does");

    /** The name of the property in a POM, and of the compiler's option. */
    public static final String PROPERTY = "doudou.defaults";

    private final String since;
    private final String summary;

    StricterRule(String since, String summary) {
        this.since = since;
        this.summary = summary;
    }

    /** The first release whose defaults have this rule. */
    public ReleaseNumber since() {
        return ReleaseNumber.of(since).orElseThrow();
    }

    /** What the rule refuses. */
    public String summary() {
        return summary;
    }

    /** Ends the warning of a project that the rule does not bind yet. */
    public String note() {
        return " (an error from doudou.defaults " + since + " on)";
    }

    /** This rule, or the other one if a later release has it. */
    public StricterRule orLater(StricterRule other) {
        return compareTo(other) < 0 ? other : this;
    }

    /** Whether breaking the rule is an error in a project with these defaults. */
    public boolean binds(ReleaseNumber defaults) {
        return !since().isAfter(defaults);
    }

    /** Whether the rule binds the running program. Ask once, when the program starts. */
    public boolean binds(Settings settings) {
        return binds(ProjectDefaults.of(settings));
    }
}
