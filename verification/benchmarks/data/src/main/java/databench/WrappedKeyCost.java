package databench;

import static databench.ItemTable.ITEM;
import static databench.WrappedItemTable.WRAPPED_ITEM;

import databench.WrappedItem.ItemId;

import io.doudou.data.Database;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/** Compares reading rows whose key is a value type with reading the same rows with a plain key. */
record WrappedKeyCost(Database database, long firstId, int rounds) {

    private static final int CALLS = 1000;

    /** The CPU of the wrapped key to that of the plain one, by scenario. */
    Map<String, Double> measure() throws Exception {
        var plain = ItemDao.of(database);
        var wrapped = WrappedItemDao.of(database);
        var ratios = new LinkedHashMap<String, Double>();
        ratios.put(
                "get",
                ratio(
                        CALLS,
                        i -> plain.get(firstId + i * 7L),
                        i -> wrapped.get(new ItemId(firstId + i * 7L))));
        ratios.put(
                "select",
                ratio(
                        20,
                        _ -> plain.select(ITEM.STOCK.lt(1000), ITEM.ID),
                        _ -> wrapped.select(WRAPPED_ITEM.STOCK.lt(1000), WRAPPED_ITEM.ID)));
        return ratios;
    }

    private double ratio(int calls, IntFunction<?> plain, IntFunction<?> wrapped) throws Exception {
        var both = new LinkedHashMap<String, IntFunction<?>>();
        both.put("plain", plain);
        both.put("wrapped", wrapped);
        var work =
                new Measurement.Work<IntFunction<?>>(
                        calls, (read, i) -> Objects.requireNonNull(read.apply(i)));
        var medians = Measurement.compare(both, work, () -> {}, rounds);
        return Objects.requireNonNull(medians.get("wrapped")).cpu()
                / Objects.requireNonNull(medians.get("plain")).cpu();
    }
}
