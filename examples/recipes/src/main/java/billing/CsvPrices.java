package billing;

import static java.nio.charset.StandardCharsets.UTF_8;

import billing.PriceFiles.Price;

import io.doudou.fault.Fault;
import io.doudou.fault.Problem;
import io.doudou.service.Download;

import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVPrinter;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Writes and reads the files with Apache Commons CSV. */
record CsvPrices(List<Price> prices) implements PriceFiles {

    // region: export
    @Override
    public Download exportPrices() {
        return Download.of(
                "prices.csv",
                "text/csv; charset=utf-8",
                out -> {
                    var csv = new CSVPrinter(new OutputStreamWriter(out, UTF_8), CSVFormat.RFC4180);
                    csv.printRecord("name", "amount");
                    for (var price : prices) {
                        csv.printRecord(text(price.name()), price.amount().amount());
                    }
                    csv.flush();
                });
    }

    /** A spreadsheet runs a cell that begins like a formula, even in quotes. */
    private static String text(String cell) {
        return cell.matches("(?s)\\s*[=+\\-@＝＋－＠].*|[\\t\\r\\n].*") ? "'" + cell : cell;
    }

    // endregion

    // region: import
    @Override
    public void importPrices(String file) {
        var format = CSVFormat.DEFAULT.builder().setHeader().get();
        var read = new ArrayList<Price>();
        var problems = new ArrayList<Problem>();
        try (var rows = CSVParser.parse(file, format)) {
            rows.getHeaderNames().stream()
                    .filter(column -> !Set.of("name", "amount").contains(column))
                    .forEach(column -> problems.add(new Problem(column, "is no known column")));
            for (var row : rows) {
                var line = "line " + rows.getCurrentLineNumber();
                if (!row.isConsistent()) {
                    problems.add(new Problem(line, "must have a value for each column"));
                    continue;
                }
                try {
                    var cells = row.toMap();
                    cells.values().removeIf(String::isEmpty);
                    read.add(PriceJson.readTexts(cells));
                } catch (Fault invalid) {
                    invalid.problems()
                            .forEach(it ->
                                    problems.add(
                                            new Problem(line + ": " + it.name(), it.detail())));
                }
            }
        } catch (IOException | UncheckedIOException | IllegalArgumentException malformed) {
            problems.add(
                    new Problem("file", "must be CSV with a header: " + malformed.getMessage()));
        }
        if (!problems.isEmpty()) {
            throw Fault.invalid(problems);
        }
        prices.addAll(read);
    }
    // endregion
}
