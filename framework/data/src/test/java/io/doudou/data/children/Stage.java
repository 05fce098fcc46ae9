package io.doudou.data.children;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;

import java.util.List;

/** A child with a table of its own name, a JSON column, and children. */
@Table
public record Stage(
        @Id @GeneratedValue long id,
        String title,
        Goal goal,
        @OneToMany List<Project.Step> steps,
        @OneToMany List<Project.Label> labels) {

    public record Goal(int points, boolean isMet) {
        Goal(int points) {
            this(points, false);
        }
    }
}
