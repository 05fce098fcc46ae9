package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.Tenant;
import io.doudou.comparison.Changes;
import io.doudou.contract.Contract;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.Step;
import io.doudou.data.schema.Tables;
import io.doudou.data.sql.Jdbc;
import io.doudou.health.warm.StartCheck;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.testkit.LogLines;

import org.flywaydb.core.Flyway;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Tables of 0.5.0 with rows get the keys and policies of 0.6.0, while a node of those defaults
 * writes.
 */
@Tag("thorough")
@Isolated("counts the lines of a logger that all tests share")
class TenantUpgradeTest {

    private static final Tenant ACME = Tenant.of("acme");
    private static final Tenant BOLT = Tenant.of("bolt");
    private static final List<String> RECORDS = List.of("Customer", "Meter", "Invoice");
    private static final Sources OLD = compile("0.5.0", "");
    private static final Sources NEW = compile("0.6.0", "@Id");

    private static final String OLD_POLICY =
            """
            drop policy doudou_tenant_only on %1$s;
            alter policy doudou_tenant on %1$s using (
                case (select current_setting(case when current_setting('doudou.tenant', true) <> ''
                    then 'doudou.tenant' else 'doudou.tenant_is_missing' end))
                when org::text then true when '*' then true else false end)
            """;

    @TempDir private Path folder;

    private static Sources compile(String defaults, String onTenantOfMeter) {
        return Sources.compile(
                false,
                Map.of(
                        "saas.Customer",
                        "@Table public record Customer(@Id @GeneratedValue long id,"
                                + " @TenantId String org) {}",
                        "saas.Meter",
                        "@Table public record Meter(@Id String code, %s @TenantId String org) {}"
                                .formatted(onTenantOfMeter),
                        "saas.Invoice",
                        """
                        @Table(uniqueConstraints = @UniqueConstraint(columnNames = "serial"))
                        public record Invoice(@Id @GeneratedValue long id, @TenantId String org, int serial,
                            @ManyToOne(targetEntity = Customer.class) long customerId,
                            @ManyToOne(targetEntity = Meter.class) String meter) {}
                        """),
                "-Adoudou.defaults=" + defaults);
    }

    @Test
    void theCompilerWarnsTheOldProjectOfEachKey() {
        assertThat(OLD.problems()).hasSize(4).allMatch(it -> it.startsWith("WARNING"));
        assertThat(NEW.problems()).isEmpty();
        assertThat(compile("0.6.0", "").problems())
                .singleElement()
                .asString()
                .contains("ERROR", "write @Id on org");
    }

    @ParameterizedTest
    @CsvSource({"0.5.0, WARNING, false", "0.6.0, ERROR, false", "0.6.0, ERROR, true"})
    void eachTableHasTenantsOrIsShared(String defaults, String kind, boolean isEclipse) {
        var files =
                Map.of(
                        "saas.Login",
                                "@Table public record Login(@Id @Global String mail, @TenantId"
                                        + " String org) {}",
                        "saas.Country", "@Shared @Table public record Country(@Id String code) {}",
                        "other.Forgotten", "@Table public record Forgotten(@Id long id) {}");

        assertThat(Sources.compile(isEclipse, files, "-Adoudou.defaults=" + defaults).problems())
                .singleElement()
                .asString()
                .contains(kind, "rows of Forgotten");
    }

    @ParameterizedTest
    @CsvSource({
        "0.5.0, on delete cascade, WARNING",
        "0.6.0, on delete cascade, ERROR",
        "0.6.0, ON DELETE SET NULL, ERROR"
    })
    void deletingASharedRowMustNotReachTheRowsOfAllTenants(
            String defaults, String options, String kind) {
        assertThat(problemsOfReference(defaults, options, "@TenantId String org, %s Long plan"))
                .singleElement()
                .asString()
                .contains(kind, "rows of all tenants in seat", options);
    }

    @ParameterizedTest
    @CsvSource({
        "on delete restrict, '@TenantId String org, %s Long plan'",
        "on delete cascade, '@TenantId String org, @Global %s Long plan'",
        "on delete cascade, '@TenantId %s Long plan'"
    })
    void theTenantItselfAndAGlobalReferenceMayCascade(String options, String components) {
        assertThat(problemsOfReference("0.6.0", options, components)).isEmpty();
    }

    private static List<String> problemsOfReference(
            String defaults, String options, String components) {
        var reference =
                """
                @ManyToOne(targetEntity = Plan.class)
                @JoinColumn(foreignKey = @ForeignKey(options = "%s"))
                """
                        .formatted(options);
        var files =
                Map.of(
                        "saas.Plan",
                        "@Shared @Table public record Plan(@Id long id) {}",
                        "saas.Seat",
                        "@Table public record Seat(@Id @GeneratedValue long id, %s) {}"
                                .formatted(components.formatted(reference)));
        return Sources.compile(false, files, "-Adoudou.defaults=" + defaults).problems();
    }

    @Test
    void theContractNoticesARemovedTenantAndAcceptsTheFileOfTheOldProject() throws Exception {
        var open =
                Sources.compile(
                        false,
                        Map.of(
                                "saas.Customer",
                                "@Table public record Customer(@Id @GeneratedValue long id, String"
                                        + " org) {}"),
                        "-Adoudou.defaults=0.6.0");

        assertThat(Changes.of(contract(OLD), contract(NEW), LocalDate.EPOCH).refused()).isEmpty();
        assertThat(Changes.of(contract(NEW), contract(open), LocalDate.EPOCH).refused())
                .singleElement()
                .asString()
                .contains("changed its @TenantId");
    }

    @Test
    void aFirstTenantIsABreakAndTheAdviceForItsColumnFits() throws Exception {
        var customer =
                Map.of(
                        "saas.Customer",
                        "@Table public record Customer(@Id @GeneratedValue long id) {}");
        var before = Sources.compile(false, customer, "-Adoudou.defaults=0.6.0", "-proc:only");

        assertThat(Changes.of(contract(before), contract(NEW), LocalDate.EPOCH).refused())
                .anyMatch(it -> it.refusal().contains("got a @TenantId"));
        try (var connection = DriverManager.getConnection(Databases.create(Dialect.H2))) {
            Jdbc.execute(connection, "create table customer (id bigint primary key)");
            var planner = new Planner(Catalog.of(connection), new Planner.Terms(true, Map.of()));
            assertThat(planner.proposeMigration(descriptions(NEW)).obstacles())
                    .singleElement()
                    .asString()
                    .contains("gives each row its tenant");
        }
    }

    @Test
    void callersWithTenantsNeedEachTableToSayWhetherItHasThem() throws Exception {
        var tables =
                Sources.compile(
                        false,
                        Map.of(
                                "kb.Article", "@Table public record Article(@Id long id) {}",
                                "kb.Country",
                                        "@Shared @Table public record Country(@Id long id) {}"));
        var settings =
                Settings.none()
                        .with(DatabaseOptions.URL, Databases.create(Dialect.H2))
                        .with(Option.text("GDD_LOGIN_TENANT_CLAIM", ""), "company");
        try (var log = new LogLines("io.doudou.data");
                var database = Database.of(settings);
                var earlier = Database.of(settings.with(ProjectDefaults.SETTING, "0.5.0"))) {
            Sources.call(tables.type("kb.CountryDao"), "of", database);
            Sources.call(tables.type("kb.ArticleDao"), "of", earlier);

            assertThat(log.with("GDD_LOGIN_TENANT_CLAIM")).hasSize(1);
            assertThatThrownBy(() -> Sources.call(tables.type("kb.ArticleDao"), "of", database))
                    .hasMessageContainingAll("GDD_LOGIN_TENANT_CLAIM", "kb.Article", "@Shared");
        }
    }

    @Test
    void aTableOfAnotherModuleMustSayWhetherItHasTenants() throws Exception {
        var other =
                Sources.compile(
                        false,
                        Map.of(
                                "other.Forgotten", "@Table public record Forgotten(@Id long id) {}",
                                "other.Country",
                                        "@Shared @Table public record Country(@Id long id) {}"),
                        "-Adoudou.defaults=0.5.0");
        var forgotten = other.type("other.ForgottenDao");
        var customers = NEW.type("saas.CustomerDao");
        var url = Databases.create(Dialect.H2);
        for (var daos : List.of(List.of(forgotten, customers), List.of(customers, forgotten))) {
            try (var database = Database.at(url)) {
                Sources.call(other.type("other.CountryDao"), "of", database);
                Sources.call(daos.getFirst(), "of", database);
                assertThatThrownBy(() -> Sources.call(daos.getLast(), "of", database))
                        .hasMessageContaining("would see the rows of other.Forgotten");
            }
        }
        try (var log = new LogLines("io.doudou.data");
                var earlier = Databases.withDefaults("0.5.0", url);
                var database = Database.at(url)) {
            Sources.call(customers, "of", database);
            database.unchecked(() -> Sources.call(forgotten, "of", database));
            Sources.call(customers, "of", earlier);
            Sources.call(forgotten, "of", earlier);
            assertThat(log.with("rows of other.Forgotten")).hasSize(1);
        }
    }

    @Test
    void aSecondStartOnH2FindsTheKeysOfTheFirst() throws Exception {
        var url = Databases.create(Dialect.H2);
        try (var database = Database.at(url)) {
            Tables.update(database, descriptions(NEW));
        }

        assertThat(plan(url)).isEmpty();
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource
    void theColumnOfTheTenantCanBeWidened(Dialect dialect) throws Exception {
        var wider = new ArrayList<byte[]>();
        for (var record : RECORDS) {
            var json = NEW.resource("saas/" + record + RecordDescription.SUFFIX);
            wider.add(
                    json.replaceAll("(\"tenant\": true,\\s*\"length\":) 255", "$1 300")
                            .getBytes(UTF_8));
        }
        var url = Databases.forTenants(dialect);
        try (var database = Database.at(url);
                var connection = DriverManager.getConnection(url)) {
            Tables.update(database, descriptions(NEW));
            insert(database, ACME, "Customer", 0L, "");
            var planner = new Planner(Catalog.of(connection), new Planner.Terms(true, Map.of()));
            if (dialect == Dialect.MARIADB) {
                assertThat(planner.propose(RecordDescription.parseAll(wider)).obstacles())
                        .anyMatch(it -> it.contains("invoice_meter_tenant_fkey of invoice"));
                Jdbc.execute(
                        connection,
                        "alter table invoice drop foreign key invoice_meter_tenant_fkey, drop"
                                + " foreign key invoice_customer_id_tenant_fkey");
            }
            var steps = planner.propose(RecordDescription.parseAll(wider)).steps();
            for (var step : steps) {
                step.apply(connection, _ -> {});
            }

            assertThat(steps).isNotEmpty();
            assertThat(planner.propose(RecordDescription.parseAll(wider)).steps()).isEmpty();
            assertThat(Tenant.ALL.call(() -> database.jooq().fetch("select * from customer")))
                    .hasSize(1);
        }
    }

    @Test
    void withoutRowSecurityTheMigrationToTenantsWarnsOfEarlierVersions() throws Exception {
        try (var connection = DriverManager.getConnection(Databases.create(Dialect.H2))) {
            Jdbc.execute(
                    connection,
                    "create table customer (id bigint primary key, org varchar(255) not null)");
            var planner = new Planner(Catalog.of(connection), new Planner.Terms(true, Map.of()));

            assertThat(planner.proposeMigration(descriptions(NEW)).warnings())
                    .anyMatch(it -> it.contains("show all rows of customer"));
        }
    }

    private static Contract contract(Sources sources) throws Exception {
        return Contract.parse(sources.resource("META-INF/doudou/contracts/saas.Customer"));
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void anEmbeddedDatabaseIsMigrated(Dialect dialect) throws Exception {
        upgrade(dialect, 0);
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aServerIsMigratedWhileItServes(Dialect dialect) throws Exception {
        upgrade(dialect, 100_000);
    }

    private void upgrade(Dialect dialect, int writesMax) throws Exception {
        var url = Databases.forTenants(dialect);
        try (var old = Databases.withDefaults("0.5.0", url)) {
            fill(old);
            var flyway = migrations(url, plan(url));
            assertThat(warningsAtStart(url)).hasSize(RECORDS.size());

            assertThatThrownBy(flyway::migrate)
                    .hasMessageContaining(
                            "invoice.customer_id refers to another tenant at id 2, 3");
            assertThat(
                            Tenant.ALL.call(() ->
                                    old.jooq()
                                            .execute(
                                                    "update invoice set customer_id = 2"
                                                            + " where org = 'bolt' and"
                                                            + " customer_id = 1")))
                    .isEqualTo(2);
            flyway.repair();
            int written = writeDuring(flyway, old, writesMax);

            assertThat(Tenant.ALL.call(() -> old.jooq().fetchCount(DSL.table("invoice"))))
                    .isEqualTo(3 + written);
            assertThat(plan(url)).isEmpty();
            assertThat(warningsAtStart(url)).isEmpty();
            insert(old, BOLT, "Meter", "a", "");
            insert(old, BOLT, "Invoice", 0L, "", 1, 2L, "a");
            assertThatThrownBy(() -> insert(old, BOLT, "Invoice", 0L, "", 4, 1L, "b"))
                    .isInstanceOf(ConstraintViolated.class);
            assertThatThrownBy(() -> insert(old, ACME, "Invoice", 0L, "", 4, 1L, "b"))
                    .isInstanceOf(ConstraintViolated.class);
        }
    }

    private static void fill(Database old) throws Exception {
        Tables.update(old, descriptions(OLD));
        if (old.dialect() == Dialect.POSTGRES) {
            RECORDS.forEach(table -> old.jdbc(it -> Jdbc.execute(it, OLD_POLICY.formatted(table))));
        }
        insert(old, ACME, "Customer", 0L, "");
        insert(old, BOLT, "Customer", 0L, "");
        insert(old, ACME, "Meter", "a", "");
        insert(old, BOLT, "Meter", "b", "");
        insert(old, ACME, "Invoice", 0L, "", 1, 1L, "a");
        insert(old, BOLT, "Invoice", 0L, "", 2, 1L, "b");
        insert(old, BOLT, "Invoice", 0L, "", 3, 1L, "b");
    }

    private static int writeDuring(Flyway flyway, Database old, int max) throws Exception {
        var migration = CompletableFuture.runAsync(flyway::migrate);
        int written = 0;
        for (; written < max && !migration.isDone(); written++) {
            insert(old, ACME, "Invoice", 0L, "", 10 + written, 1L, "a");
        }
        migration.get(1, TimeUnit.MINUTES);
        return written;
    }

    private static void insert(Database database, Tenant tenant, String record, Object... values)
            throws Exception {
        var dao = Sources.call(OLD.type("saas." + record + "Dao"), "of", database);
        tenant.call(() -> Sources.call(dao, "insert", OLD.record("saas." + record, values)));
    }

    private static List<String> warningsAtStart(String url) throws Exception {
        try (var log = new LogLines("io.doudou.data");
                var database = Database.at(url)) {
            for (var record : RECORDS) {
                Sources.call(NEW.type("saas." + record + "Dao"), "of", database);
            }
            database.jdbc(it -> it.isValid(0));
            ((StartCheck) database.checks().getFirst().inspection()).checkStart();
            return log.with("run doudou ddl migration");
        }
    }

    private static List<Step> plan(String url) throws Exception {
        try (var connection = DriverManager.getConnection(url)) {
            var proposal =
                    new Planner(Catalog.of(connection), new Planner.Terms(true, Map.of()))
                            .proposeMigration(descriptions(NEW));
            assertThat(proposal.obstacles()).isEmpty();
            return proposal.steps();
        }
    }

    /** As {@code ddl migration} writes them. */
    private Flyway migrations(String url, List<Step> steps) throws Exception {
        for (boolean online : List.of(false, true)) {
            Files.write(
                    folder.resolve(online ? "V3__online.sql" : "V2__keys.sql"),
                    steps.stream()
                            .filter(it -> it.online() == online)
                            .flatMap(it -> it.change().sql().stream())
                            .map(it -> it + ";")
                            .toList());
        }
        Files.writeString(folder.resolve("V3__online.sql.conf"), "executeInTransaction=false");
        var flyway =
                Flyway.configure()
                        .dataSource(url, null, null)
                        .locations("filesystem:" + folder)
                        .baselineOnMigrate(true)
                        .mixed(true);
        flyway.getConfigurationExtension(PostgreSQLConfigurationExtension.class)
                .setTransactionalLock(false);
        return flyway.load();
    }

    private static List<RecordDescription> descriptions(Sources sources) throws Exception {
        var files = new ArrayList<byte[]>();
        for (var record : RECORDS) {
            files.add(
                    sources.resource("saas/" + record + RecordDescription.SUFFIX).getBytes(UTF_8));
        }
        return RecordDescription.parseAll(files);
    }
}
