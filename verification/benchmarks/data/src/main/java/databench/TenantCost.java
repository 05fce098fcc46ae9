package databench;

import static databench.ListingTable.LISTING;
import static databench.PlainListingTable.PLAIN_LISTING;

import io.doudou.call.Tenant;
import io.doudou.data.Database;
import io.doudou.data.schema.Tables;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Compares reading the rows of a tenant with writing the condition by hand, in a table without row
 * security.
 */
record TenantCost(String url, int rounds) {
    private static final int ROWS = 10_000;
    private static final int TENANTS = 10;
    private static final int CALLS = 1000;
    private static final Tenant TENANT = Tenant.of("m0");

    /**
     * The wall-clock time with a tenant to that by hand, which includes the server's work, by
     * scenario.
     */
    Map<String, Double> measure() throws Exception {
        var address = ofPlainUser();
        try (var guarded = Database.at(address);
                var plain = Database.at(address)) {
            Tables.update(guarded, Listing.class);
            Tables.update(plain, PlainListing.class);
            var listings = ListingDao.of(guarded);
            var byHand = PlainListingDao.of(plain);
            var rows =
                    IntStream.range(0, ROWS)
                            .mapToObj(i ->
                                    new Listing(
                                            i, "m" + i % TENANTS, "Tea " + i, BigDecimal.TEN, i))
                            .toList();
            Tenant.ALL.run(() -> listings.insertAll(rows));
            byHand.insertAll(
                    rows.stream()
                            .map(it ->
                                    new PlainListing(
                                            it.id(),
                                            it.merchant(),
                                            it.title(),
                                            it.price(),
                                            it.stock()))
                            .toList());
            plain.jooq().execute("analyze");
            var own = PLAIN_LISTING.MERCHANT.eq(TENANT.id());
            var ratios = new LinkedHashMap<String, Double>();
            ratios.put(
                    "get",
                    ratio(
                            CALLS,
                            i ->
                                    byHand.find(PLAIN_LISTING.ID.eq((long) i * TENANTS).and(own))
                                            .orElseThrow(),
                            i ->
                                    TENANT.call(() -> listings.get((long) i * TENANTS))
                                            .orElseThrow()));
            ratios.put(
                    "select",
                    ratio(
                            100,
                            _ ->
                                    byHand.select(
                                            PLAIN_LISTING.STOCK.lt(1000).and(own),
                                            PLAIN_LISTING.ID),
                            _ ->
                                    TENANT.call(() ->
                                            listings.select(LISTING.STOCK.lt(1000), LISTING.ID))));
            return ratios;
        }
    }

    /** A superuser would bypass row security. */
    private String ofPlainUser() {
        if (!url.startsWith("jdbc:postgresql:")) {
            return url;
        }
        try (var admin = Database.at(url)) {
            admin.jooq().execute("create user merchants; grant all on schema public to merchants");
        }
        return url.replace("user=postgres", "user=merchants");
    }

    private double ratio(int calls, IntFunction<?> byHand, IntFunction<?> withTenant)
            throws Exception {
        var both = new LinkedHashMap<String, IntFunction<?>>();
        both.put("hand", byHand);
        both.put("tenant", withTenant);
        var work =
                new Measurement.Work<IntFunction<?>>(
                        calls, (read, i) -> Objects.requireNonNull(read.apply(i)));
        var medians = Measurement.compare(both, work, () -> {}, rounds);
        return Objects.requireNonNull(medians.get("tenant")).time()
                / Objects.requireNonNull(medians.get("hand")).time();
    }
}
