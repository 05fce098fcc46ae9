package io.doudou.data.own;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Converters of a value type, of times and of a text. */
@Table
public record Ticket(
        @Id long id,
        Quote.Euro total,
        @Convert(converter = InCents.class) Quote.Euro fee,
        @Convert(converter = DayFirst.class) LocalDate issued,
        @Convert(converter = AsDigits.class) LocalDate due,
        @Convert(converter = Capitals.class) String code,
        Duration planned,
        @Convert(converter = InSeconds.class) Duration took) {

    public static final class InCents implements AttributeConverter<Quote.Euro, Long> {
        public InCents() {}

        @Override
        public Long convertToDatabaseColumn(Quote.Euro amount) {
            return amount.value().movePointRight(2).longValueExact();
        }

        @Override
        public Quote.Euro convertToEntityAttribute(Long cents) {
            return new Quote.Euro(BigDecimal.valueOf(cents, 2));
        }
    }

    public static final class DayFirst implements AttributeConverter<LocalDate, String> {
        private static final DateTimeFormatter FORMAT =
                DateTimeFormatter.ofPattern("dd.MM.uuuu", Locale.ROOT);

        public DayFirst() {}

        @Override
        public String convertToDatabaseColumn(LocalDate day) {
            return FORMAT.format(day);
        }

        @Override
        public LocalDate convertToEntityAttribute(String text) {
            return LocalDate.parse(text, FORMAT);
        }
    }

    public static final class AsDigits implements AttributeConverter<LocalDate, Integer> {
        public AsDigits() {}

        @Override
        public Integer convertToDatabaseColumn(LocalDate day) {
            return Integer.valueOf(DateTimeFormatter.BASIC_ISO_DATE.format(day));
        }

        @Override
        public LocalDate convertToEntityAttribute(Integer digits) {
            return LocalDate.parse(digits.toString(), DateTimeFormatter.BASIC_ISO_DATE);
        }
    }

    public static final class InSeconds implements AttributeConverter<Duration, Long> {
        public InSeconds() {}

        @Override
        public Long convertToDatabaseColumn(Duration time) {
            return time.toSeconds();
        }

        @Override
        public Duration convertToEntityAttribute(Long seconds) {
            return Duration.ofSeconds(seconds);
        }
    }

    public static final class Capitals implements AttributeConverter<String, String> {
        public Capitals() {}

        @Override
        public String convertToDatabaseColumn(String text) {
            return text.toUpperCase(Locale.ROOT);
        }

        @Override
        public String convertToEntityAttribute(String text) {
            return text;
        }
    }
}
