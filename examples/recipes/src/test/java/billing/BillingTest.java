package billing;

import static billing.InvoiceTable.INVOICE;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import static java.nio.charset.StandardCharsets.UTF_8;

import billing.PartnerTasks.Notice;
import billing.PriceFiles.Price;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;
import io.doudou.fault.Fault;
import io.doudou.fault.Problem;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import javax.crypto.spec.SecretKeySpec;

/** Shows that own types, translations, webhooks and CSV files work as the guides say. */
class BillingTest {

    private static final String JSON = "Content-Type: application/json";
    private static final String GERMAN = "Accept-Language: de-AT, en;q=0.5";
    private static final Payment PAYMENT =
            new Payment(new InvoiceId(new UUID(1, 2)), new Money(new BigDecimal("12.30")));

    @AutoClose
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AutoClose private final Application app = Application.onFreePort(Settings.none());

    private final Signer signer =
            new Signer(new SecretKeySpec(new byte[32], "HmacSHA256"), InstantSource.system());
    private final List<Payment> payments = new CopyOnWriteArrayList<>();
    private final List<Price> prices = new CopyOnWriteArrayList<>();

    @Test
    void aValueTypeIsItsValueInJsonPathsAndColumns() throws Exception {
        var database = serveInvoices();

        var added =
                send(
                        "POST /invoices",
                        "{\"total\":\"12.3\",\"currency\":\"EUR\",\"term\":\"P30D\"}",
                        JSON);

        var invoices = InvoiceDao.of(database);
        // region: condition
        var large = invoices.select(INVOICE.TOTAL.ge(new Money(BigDecimal.TEN)));
        // endregion
        var id = large.getFirst().id().value();
        assertThat(added)
                .startsWith(
                        "200 {\"id\":\""
                                + id
                                + "\",\"total\":\"12.30\",\"currency\":\"EUR\",\"term\":\"P30D\",\"createdAt\":\"");
        assertThat(send("GET /invoices/" + id, "")).isEqualTo(added);
        assertThat(
                        database.jooq()
                                .fetchSingle("select id, total, currency, term from invoice")
                                .intoList())
                .containsExactly(id, new BigDecimal("12.30"), "EUR", "P30D");
    }

    @Test
    void oneBundleTranslatesFaultsAndProblems() throws Exception {
        serveInvoices();
        var wrong = "{\"total\":\"-1\",\"currency\":\"Euro\"}";

        assertThat(send("POST /invoices", wrong, JSON, GERMAN))
                .contains(
                        "400 ",
                        "Die Anfrage ist ungültig.",
                        "muss mindestens 0 sein",
                        "muss aussehen wie EUR",
                        "muss angegeben werden");
        assertThat(send("GET /invoices/7", "", GERMAN)).contains("muss eine UUID sein");
        assertThat(send("GET /invoices/" + new UUID(0, 7), "", GERMAN))
                .contains("404 ", "Die Rechnung %s gibt".formatted(new UUID(0, 7)));
        assertThat(send("GET /nothing", "", GERMAN)).contains("404 ", "Diese Adresse");
        assertThat(send("POST /invoices", wrong, JSON, "Accept-Language: en-US, de;q=0.5"))
                .contains(
                        "must be at least 0", "must be a currency code such as EUR", "is required");
    }

    @Test
    void aRecordIsReadWrittenAndValidatedInOneLineEach() {
        var payment = PAYMENT;
        // region: json
        byte[] json = PaymentJson.write(payment);
        Payment read = PaymentJson.read(json);
        List<Problem> problems = PaymentJson.validate(payment);
        // endregion

        assertThat(json)
                .asString(UTF_8)
                .isEqualTo("{\"invoice\":\"%s\",\"amount\":\"12.30\"}".formatted(new UUID(1, 2)));
        assertThat(read).isEqualTo(payment);
        assertThat(problems).isEmpty();
        assertThat(
                        PaymentJson.validate(
                                new Payment(payment.invoice(), new Money(new BigDecimal(-1)))))
                .containsExactly(new Problem("payment.amount", "must be at least 0"));
        assertThatExceptionOfType(Fault.class)
                .isThrownBy(() -> PaymentJson.read("[".repeat(1000).getBytes(UTF_8)));
    }

    @Test
    void aSignedWebhookArrives() {
        app.serve(WebhooksRoutes.of(Hooks.receiver(signer, payments::add))).start();
        var settings =
                Settings.load(
                        new String[0],
                        Map.of("PARTNER", app.address(), "GDD_HOST", "127.0.0.1", "GDD_PORT", "0"),
                        Path.of(""));
        try (var app = Application.with(settings)) {
            var outbox = app.use(Outbox.of(app.use(Database.at(url())), app.broker()));
            var sender = Hooks.sender(signer, PartnerClient.of(app));
            var payment = PAYMENT;
            // region: enqueue
            app.subscribe(PartnerTasksTopics.of(sender).queue("partner"));
            PartnerTasksTopics.publisher(outbox).send(new Notice(UUID.randomUUID(), payment));
            // endregion
            app.start();

            eventually(() -> payments.contains(PAYMENT));
        }
    }

    @Test
    void aChangedOrOldWebhookIsRefused() {
        var webhooks = Hooks.receiver(signer, payments::add);
        var body = PaymentJson.write(PAYMENT);
        long now = Instant.now().getEpochSecond();

        assertThatExceptionOfType(Fault.class)
                .isThrownBy(() -> webhooks.paid("a", now, signer.sign("b", now, body), body));
        assertThatExceptionOfType(Fault.class)
                .isThrownBy(() ->
                        webhooks.paid("a", now - 900, signer.sign("a", now - 900, body), body));
        webhooks.paid("a", now, "v1,old " + signer.sign("a", now, body), body);

        assertThat(payments).containsExactly(PAYMENT);
    }

    @Test
    void anImportNamesTheLineOfEachProblem() throws Exception {
        app.serve(PriceFilesRoutes.of(new CsvPrices(prices))).start();
        var csv = "Content-Type: text/csv";

        assertThat(
                        send(
                                "PUT /prices.csv",
                                "name,amount\r\nSencha,4.50\r\n ,x\r\nAssam,4,50\r\n",
                                csv))
                .contains("400 ", "line 3: price.name", "line 3: price.amount", "line 4");
        assertThat(send("PUT /prices.csv", "name,amount,amuont\nTea,1,2", csv))
                .contains("400 ", "amuont");
        assertThat(send("PUT /prices.csv", "name,amount\n\"open", csv))
                .contains("400 ", "must be CSV");
        assertThat(prices).isEmpty();

        assertThat(send("PUT /prices.csv", "\uFEFFname,amount\r\n\"Tea, green\",4.50\r\n\r\n", csv))
                .startsWith("20");
        assertThat(prices)
                .containsExactly(new Price("Tea, green", new Money(new BigDecimal("4.50"))));
    }

    @Test
    void anExportKeepsTextAsText() throws Exception {
        app.serve(PriceFilesRoutes.of(new CsvPrices(prices))).start();
        Stream.of("=1+1", "a\"b", " @x")
                .forEach(name -> prices.add(new Price(name, new Money(BigDecimal.ONE))));

        assertThat(send("GET /prices.csv", ""))
                .isEqualTo("200 name,amount\r\n'=1+1,1\r\n\"a\"\"b\",1\r\n' @x,1\r\n");
    }

    private Database serveInvoices() {
        var database = app.use(Database.at(url()));
        Tables.update(database, Invoice.class);
        app.serve(InvoiceServiceRoutes.of(new StoredInvoices(InvoiceDao.of(database)))).start();
        return database;
    }

    private static String url() {
        return "jdbc:h2:mem:" + UUID.randomUUID() + ";DATABASE_TO_LOWER=TRUE;DB_CLOSE_DELAY=-1";
    }

    private String send(String line, String body, String... headers)
            throws IOException, InterruptedException {
        var parts = line.split(" ", 2);
        var request =
                HttpRequest.newBuilder(URI.create(app.address() + parts[1]))
                        .method(parts[0], BodyPublishers.ofString(body));
        for (var header : headers) {
            var pair = header.split(": ", 2);
            request.header(pair[0], pair[1]);
        }
        var response = HTTP.send(request.build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
