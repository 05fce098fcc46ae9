package api;

import com.fasterxml.jackson.annotation.*;
import io.doudou.service.*;
import jakarta.annotation.security.*;
import jakarta.validation.constraints.*;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.*;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.*;
import java.lang.annotation.*;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Service
public interface AccountService extends Parent {
    record Account(
            @JsonIgnore @Nullable String hash, // ! @JsonIgnore here: mark the component with @WriteOnly
            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String pin, // ! write @WriteOnly
            @JsonProperty(value = "admin", access = JsonProperty.Access.READ_ONLY) boolean admin, // ! access of @JsonProperty here: write @ReadOnly
            @Secret String secret, // ! @JsonIgnore in @Secret
            String salt, // ! @JsonIgnore
            @JsonProperty("tel") String phone, // ? write @JsonName("tel")
            @JsonAlias("mail") String email, // ? @JsonAlias
            @JsonMerge List<String> tags, // ? @JsonMerge
            @Schema(example = "7", maximum = "9") int age, // ? maximum of @Schema
            @Unique String login, // ? has no constructor without parameters
            @NotNull(groups = Parent.class) String group, // ? cannot have groups
            @org.hibernate.validator.constraints.br.CPF String taxId, // ? @CPF is not known
            Agreeing agreeing,
            Card card,
            Kind kind)
            implements Salted {}

    interface Salted {
        @JsonIgnore String salt();
    }

    @JsonIgnoreProperties("code") record Card(String code) {} // ! @JsonIgnoreProperties

    enum Kind {
        @JsonProperty("new") NEW, // ? write @JsonName("new")
        @JsonProperty("old") @JsonName("old") OLD
    }

    @JsonIgnoreProperties(value = "legacy", ignoreUnknown = true)
    record Agreeing(
            @JsonProperty(value = "name", required = true) @Size(min = 1) @Size(max = 9) String name,
            @JsonProperty("tel") @JsonName("tel") String phone,
            @JsonIgnore @ReadOnly @WriteOnly @Nullable String hash,
            @HandledElsewhere(JsonIgnore.class) @JsonIgnore String forTheCache) {
        @Override public String toString() { return "***"; }
        @JsonIgnore @AssertTrue public boolean isFine() { return true; }
    }

    void postAccount(@Valid Account account);

    @PreAuthorize("hasRole('admin')") String getReport(); // ! @PreAuthorize here: write Jakarta's @RolesAllowed

    @javax.annotation.security.RolesAllowed("admin") String getOld(); // ! @javax.annotation.security.RolesAllowed

    @Admin String getComposed(); // ! @RolesAllowed in @Admin

    @RolesAllowed("admin") default void noRoute() {} // ! @RolesAllowed

    String getUser(@RequestHeader("X-User") String user); // ? @Header

    String getPages(List<@javax.validation.constraints.Min(1) Integer> pages); // ? import it from jakarta

    @Get("/owners/*/pets") String pets(); // ? a * in a path

    @Override String getAgain(int page);

    @Override @RolesAllowed("other") String getRepeated(@Min(1) int page);

    @JacksonAnnotationsInside @JsonIgnore @interface Secret {}

    @RolesAllowed("admin") @interface Admin {}

    @Target(ElementType.FIELD) @Constraint(validatedBy = UniqueCheck.class) @interface Unique {}

    record UniqueCheck(List<String> taken) implements ConstraintValidator<Unique, String> {
        @Override
        public boolean isValid(String login, ConstraintValidatorContext context) {
            return !taken.contains(login);
        }
    }
}
