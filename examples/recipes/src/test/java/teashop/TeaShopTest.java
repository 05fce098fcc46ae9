package teashop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;
import io.doudou.client.RemoteServices;
import io.doudou.data.Database;
import io.doudou.data.RolledBack;
import io.doudou.data.schema.Tables;
import io.doudou.fault.Fault;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.testkit.Fake;

import org.jooq.JSON;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Shows that the tea shop responds as the guides say. */
class TeaShopTest {

    private static final String JSON = "Content-Type: application/json";

    @AutoClose
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AutoClose private final Application app = Application.onFreePort(Settings.none());

    @Test
    void aTestSystemHasAnAddress() throws Exception {
        // region: address
        try (var shop = TestSystem.of(Products::open);
                var http = HttpClient.newHttpClient()) {
            var uri = URI.create(shop.address() + "/products");
            var response = http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.body()).isEqualTo("[]");
        }
        // endregion
    }

    @Test
    void theMethodsOfAnInterfaceAreRoutes() throws Exception {
        Products.open(app).start();
        var tea = "{\"id\":1,\"name\":\"Sencha\",\"price\":4.50}";

        var created = exchange("POST /products", "{\"name\":\"Sencha\",\"price\":4.50}", JSON);

        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(created.headers().firstValue("Location")).hasValue("/products/1");
        assertThat(send("GET /products/1", "")).isEqualTo("200 " + tea);
        assertThat(send("GET /products?name=Sen&limit=5", "")).isEqualTo("200 [" + tea + "]");
        assertThat(send("PATCH /products/1", "{\"price\":4.90}", JSON))
                .isEqualTo("200 " + tea.replace("4.50", "4.90"));
        assertThat(send("DELETE /products/1", "")).isEqualTo("204 ");
    }

    @Test
    void faultsAndInvalidRequestsAreProblemDocuments() throws Exception {
        Products.open(app).start();

        assertThat(send("GET /products/9", ""))
                .contains("404 ", "product.unknown", "There is no product 9.");
        assertThat(send("POST /products", "{\"name\":\" \",\"price\":-1}", JSON))
                .contains("400 ", "request.invalid", "must not be blank", "price");
        assertThat(send("GET /products?limit=many", "")).contains("400 ", "limit");
    }

    @Test
    void parametersAndResultsUseHeaders() throws Exception {
        app.serve(BranchServiceRoutes.of(new Branches())).start();

        assertThat(send("GET /branches?city=Vienna", "", "X-Tenant: Acme"))
                .isEqualTo("200 [\"Acme in Vienna\"]");
        assertThat(send("POST /stocktaking", "")).isEqualTo("202 ");
        assertThat(send("GET /motto", "", "If-None-Match: \"v3\"")).isEqualTo("304 ");
        assertThat(send("PUT /hours", "{\"opens\":18,\"closes\":9}", JSON))
                .contains("400 ", "must open before it closes");
        assertThat(send("GET /shelves?sku=7", "")).contains("400 ", "must begin with TEA-");
    }

    @Test
    void aFilterMapsAnExceptionThatWouldElseBeA500() throws Exception {
        StockService soldOut =
                (_, _) -> {
                    throw new SoldOut("Sencha");
                };
        VoucherService broken =
                _ -> {
                    throw new IllegalStateException("a secret");
                };
        app.filter(new ShopFaults());
        app.serve(StockServiceRoutes.of(soldOut)).serve(VoucherServiceRoutes.of(broken)).start();

        assertThat(send("POST /stock/1?units=1", "")).contains("409 ", "product.sold-out");
        assertThatThrownBy(() -> StockServiceClient.of(app).setStock(1, 1))
                .hasMessageContaining("product.sold-out");
        assertThat(send("GET /discount?voucher=TEA", ""))
                .contains("500 ", "internal")
                .doesNotContain("a secret");
        assertThat(send("GET /discount?voucher=7", ""))
                .startsWith("422 {\"error\":\"request.invalid\"");
    }

    @Test
    void anIdempotentCallIsRetriedAfterA503() {
        var attempts = new AtomicInteger();
        StockService busyOnce =
                (_, _) -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw new Fault(503, "stock.busy", "Try again.");
                    }
                };
        app.serve(StockServiceRoutes.of(busyOnce)).start();

        try (var services = RemoteServices.at(app.address())) {
            StockServiceClient.of(services).setStock(1, 5);
        }

        assertThat(attempts).hasValue(2);
    }

    @Test
    void aCallerFindsAServiceByItsSetting() throws Exception {
        try (var products = Products.open(Application.onFreePort(Settings.none())).start();
                var baskets =
                        Application.onFreePort(
                                Settings.none()
                                        .with(Option.text("PRODUCTSVC", ""), products.address()))) {
            ProductServiceClient.of(products)
                    .addProduct(new NewProduct("Sencha", new BigDecimal("4.50")));
            var client = BasketServiceClient.of(Baskets.open(baskets).start());

            assertThat(client.getTotal(1, 2)).isEqualTo("9.00");
            assertThatThrownBy(() -> client.getTotal(9, 2))
                    .isEqualTo(new Fault(404, "product.unknown", "There is no product 9."));
        }
    }

    @Test
    void recordsAreJsonFormsOrXml() throws Exception {
        var parcels = Fake.of(ParcelService.class);
        var parcel = new ParcelService.Parcel("A7", Optional.empty(), new ParcelService.Locker(12));
        parcels.when(it -> it.postParcel(parcel)).answer(parcel);
        var media = Fake.of(MediaService.class);
        var box = new MediaService.Box(7, List.of("Sencha"));
        media.when(it -> it.addBox(box)).answer(box);
        app.serve(ParcelServiceRoutes.of(parcels.service()))
                .serve(MediaServiceRoutes.of(media.service()))
                .start();
        var json =
                "{\"tracking-id\":\"A7\",\"due\":null,\"to\":{\"type\":\"Locker\",\"number\":12}}";
        var xml = "<box id=\"7\"><teas><tea>Sencha</tea></teas></box>";

        assertThat(send("POST /parcel", json, JSON)).isEqualTo("200 " + json);
        assertThat(
                        send(
                                "POST /boxes",
                                xml,
                                "Content-Type: application/xml",
                                "Accept: application/xml"))
                .endsWith(xml);
    }

    @Test
    void aBuilderCopiesARecord() {
        // region: builder
        var blend = new BlendBuilder().name("Breakfast").grams(100).build();
        var large = new BlendBuilder(blend).grams(250).build();
        // endregion

        assertThat(large).isEqualTo(new Blend("Breakfast", 250, Optional.empty()));
    }

    // region: client
    @Test
    void aProductNeedsAName() {
        try (var shop = TestSystem.of(Products::open)) {
            var products = ProductServiceClient.of(shop);

            assertThatThrownBy(() -> products.addProduct(new NewProduct("", BigDecimal.ONE)))
                    .hasMessageContaining("must not be blank");
        }
    }

    // endregion

    // region: fake
    @Test
    void theTotalIsThePriceTimesTheQuantity() {
        var products = Fake.of(ProductService.class);
        var sencha = new ProductService.Product(1, "Sencha", new BigDecimal("4.50"));
        products.when(it -> it.getProduct(1)).answer(sencha);

        assertThat(new Baskets(products.service()).getTotal(1, 2)).isEqualTo("9.00");
    }

    // endregion

    // region: system
    @Test
    void aBasketKnowsTheProductsOfTheShop() {
        try (var shop = TestSystem.of(Products::open, Baskets::open)) {
            ProductServiceClient.of(shop).addProduct(new NewProduct("Sencha", BigDecimal.ONE));
            var baskets = BasketServiceClient.of(shop);

            assertThat(baskets.getAvailable(1)).isTrue();
            assertThat(baskets.getAvailable(9)).isFalse();
        }
    }

    // endregion

    @Nested
    class WithADatabase {
        // region: rollback
        @AutoClose static final Database DATABASE = Database.at("jdbc:h2:mem:teashop");

        @RegisterExtension final RolledBack rolledBack = RolledBack.of(DATABASE);

        @BeforeAll
        static void createTables() {
            Tables.update(DATABASE, Supplier.class);
        }

        @RepeatedTest(2)
        void eachTestBeginsWithoutRows() {
            var suppliers = SupplierDao.of(DATABASE);
            assertThat(suppliers.get("Uji Gardens")).isEmpty();

            suppliers.insert(new Supplier("Uji Gardens"));
        }
        // endregion
    }

    private String send(String line, String body, String... headers) throws Exception {
        var response = exchange(line, body, headers);
        return response.statusCode() + " " + response.body();
    }

    private HttpResponse<String> exchange(String line, String body, String... headers)
            throws Exception {
        var words = line.split(" ", 2);
        var request = HttpRequest.newBuilder(URI.create(app.address() + words[1]));
        for (var header : headers) {
            request.headers(header.split(": ", 2));
        }
        request.method(words[0], BodyPublishers.ofString(body));
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }
}
