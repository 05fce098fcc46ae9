package io.doudou.mcp;

import io.doudou.service.Delete;
import io.doudou.service.IfUnknown;
import io.doudou.service.OtherMembers;
import io.doudou.service.Service;
import io.doudou.service.Tool;

import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Tools whose results break the constraints of their type, as stored data may. */
@Service
public interface Ledger {

    record Entry(
            @Min(1) @Max(9) long number,
            @Digits(integer = 4, fraction = 2) BigDecimal amount,
            @Email String author,
            LocalDate until,
            Payment payment) {}

    sealed interface Payment {
        record Cash(int till) implements Payment {}

        @IfUnknown
        record Other(@OtherMembers Map<String, Object> members) implements Payment {}
    }

    /** Returns an entry of an earlier release. */
    @Tool
    Entry postEntry(@Nullable Entry entry);

    /** Removes the entries with these tags, or all. */
    @Tool
    @Delete("/entries")
    String removeEntries(@Nullable List<String> tags);

    /** Constant results. */
    final class Fixed implements Ledger {

        @Override
        public Entry postEntry(@Nullable Entry entry) {
            return new Entry(
                    Long.MAX_VALUE,
                    new BigDecimal("19.99"),
                    "unknown",
                    LocalDate.MAX,
                    new Payment.Other(Map.of("type", "Card")));
        }

        @Override
        public String removeEntries(@Nullable List<String> tags) {
            return tags == null ? "all" : tags.toString();
        }
    }
}
