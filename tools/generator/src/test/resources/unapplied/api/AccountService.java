package api;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonMerge;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.doudou.service.Get;
import io.doudou.service.HandledElsewhere;
import io.doudou.service.JsonName;
import io.doudou.service.ReadOnly;
import io.doudou.service.Service;
import io.doudou.service.WriteOnly;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.RequestHeader;

@Service
public interface AccountService extends Parent {
    record Account(
            @JsonIgnore @Nullable String hash, // ! @JsonIgnore here: mark the component with @WriteOnly
            @jakarta.xml.bind.annotation.XmlTransient String pepper, // ? @XmlTransient here: mark the component with @WriteOnly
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
            @org.hibernate.validator.constraints.br.CPF String taxId, // ! @CPF is not known
            @org.hibernate.validator.constraints.PartlyKnown String code, // ? @PartlyKnown is not known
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

    Account postAccount(@Valid Account account);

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
