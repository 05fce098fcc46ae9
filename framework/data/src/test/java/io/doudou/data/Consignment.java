package io.doudou.data;

import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.util.List;

/** A row with one record embedded twice. */
@Shared
@Table
public record Consignment(
        @Id long id,
        @Enumerated(EnumType.STRING) State state,
        @Embedded Address shipping,
        @Embedded
                @AttributeOverride(name = "lines", column = @Column(name = "billing_lines"))
                @AttributeOverride(name = "city", column = @Column(name = "billing_city"))
                Address billing) {

    public record Address(List<String> lines, String city) {}

    public enum State {
        PACKED,
        SENT
    }
}
