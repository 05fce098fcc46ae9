package clinic;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import java.time.LocalDate;
import java.util.List;
import java.util.regex.Pattern;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link ClinicService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ClinicServiceJson {

    static final JsonCodec<ClinicError> CLINIC_ERROR =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readClinicError,
                            ClinicServiceJson::writeClinicError));

    static final JsonCodec<List<ClinicService.Owner>> LIST_OF_OWNER =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readListOfOwner,
                            ClinicServiceJson::writeListOfOwner));

    static final JsonCodec<List<ClinicService.Pet>> LIST_OF_PET =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readListOfPet, ClinicServiceJson::writeListOfPet));

    static final JsonCodec<List<ClinicService.PetType>> LIST_OF_PET_TYPE =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readListOfPetType,
                            ClinicServiceJson::writeListOfPetType));

    static final JsonCodec<List<ClinicService.Specialty>> LIST_OF_SPECIALTY =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readListOfSpecialty,
                            ClinicServiceJson::writeListOfSpecialty));

    static final JsonCodec<List<ClinicService.Vet>> LIST_OF_VET =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readListOfVet, ClinicServiceJson::writeListOfVet));

    static final JsonCodec<List<ClinicService.Visit>> LIST_OF_VISIT =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readListOfVisit,
                            ClinicServiceJson::writeListOfVisit));

    static final JsonCodec<ClinicService.Owner> OWNER =
            JsonCodec.tolerant(
                    JsonCodec.of(ClinicServiceJson::readOwner, ClinicServiceJson::writeOwner));

    static final JsonCodec<ClinicService.OwnerFields> OWNER_FIELDS =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readOwnerFields,
                            ClinicServiceJson::writeOwnerFields));

    static final JsonCodec<ClinicService.Pet> PET =
            JsonCodec.tolerant(
                    JsonCodec.of(ClinicServiceJson::readPet, ClinicServiceJson::writePet));

    static final JsonCodec<ClinicService.PetFields> PET_FIELDS =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readPetFields, ClinicServiceJson::writePetFields));

    static final JsonCodec<ClinicService.PetType> PET_TYPE =
            JsonCodec.tolerant(
                    JsonCodec.of(ClinicServiceJson::readPetType, ClinicServiceJson::writePetType));

    static final JsonCodec<ClinicService.PetTypeFields> PET_TYPE_FIELDS =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readPetTypeFields,
                            ClinicServiceJson::writePetTypeFields));

    static final JsonCodec<ClinicService.Vet> VET =
            JsonCodec.tolerant(
                    JsonCodec.of(ClinicServiceJson::readVet, ClinicServiceJson::writeVet));

    static final JsonCodec<ClinicService.VetFields> VET_FIELDS =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readVetFields, ClinicServiceJson::writeVetFields));

    static final JsonCodec<ClinicService.Visit> VISIT =
            JsonCodec.tolerant(
                    JsonCodec.of(ClinicServiceJson::readVisit, ClinicServiceJson::writeVisit));

    static final JsonCodec<ClinicService.VisitFields> VISIT_FIELDS =
            JsonCodec.tolerant(
                    JsonCodec.of(
                            ClinicServiceJson::readVisitFields,
                            ClinicServiceJson::writeVisitFields));

    private static final JsonFields CLINIC_ERROR_FIELDS =
            JsonFields.none()
                    .optional("status")
                    .required("error")
                    .required("message")
                    .required("path");

    private static final JsonFields OWNER_FIELDS_2 =
            JsonFields.none()
                    .required("id")
                    .required("firstName", "first_name")
                    .required("lastName", "last_name")
                    .required("address")
                    .required("telephone")
                    .required("pets");

    private static final JsonFields OWNER_FIELDS_FIELDS =
            JsonFields.none()
                    .required("firstName", "first_name")
                    .required("lastName", "last_name")
                    .required("address")
                    .required("telephone");

    private static final JsonFields PET_FIELDS_2 =
            JsonFields.none()
                    .required("id")
                    .required("name")
                    .optional("birthDate", "birth_date")
                    .required("type");

    private static final JsonFields PET_FIELDS_FIELDS =
            JsonFields.none().required("name").optional("birthDate", "birth_date").required("type");

    private static final JsonFields PET_TYPE_FIELDS_2 =
            JsonFields.none().required("id").optional("name");

    private static final JsonFields PET_TYPE_FIELDS_FIELDS = JsonFields.none().required("name");

    private static final JsonFields SPECIALTY_FIELDS =
            JsonFields.none().required("id").required("name");

    private static final JsonFields VET_FIELDS_2 =
            JsonFields.none()
                    .required("id")
                    .required("firstName", "first_name")
                    .required("lastName", "last_name");

    private static final JsonFields VET_FIELDS_FIELDS =
            JsonFields.none().required("firstName", "first_name").required("lastName", "last_name");

    private static final JsonFields VISIT_FIELDS_2 =
            JsonFields.none()
                    .required("id")
                    .optional("date")
                    .required("description")
                    .optional("petId", "pet_id");

    private static final JsonFields VISIT_FIELDS_FIELDS =
            JsonFields.none().optional("date").required("description");

    private static final Pattern PATTERN = Pattern.compile("[0-9]{1,20}");

    private ClinicServiceJson() {}

    private static ClinicError readClinicError(JsonReader in) {
        int status = 0;
        String error = null;
        String message = null;
        String path = null;
        var object = in.object(CLINIC_ERROR_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> status = in.takeNone() ? 0 : in.intValue();
                case 1 -> error = in.string();
                case 2 -> message = in.string();
                case 3 -> path = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicError(status, error, message, path);
    }

    private static void writeClinicError(JsonWriter out, ClinicError value) {
        out.beginObject();
        out.name(CLINIC_ERROR_FIELDS, 0);
        out.value(value.status());
        out.name(CLINIC_ERROR_FIELDS, 1);
        out.value(value.error());
        out.name(CLINIC_ERROR_FIELDS, 2);
        out.value(value.message());
        out.name(CLINIC_ERROR_FIELDS, 3);
        out.value(value.path());
        out.endObject();
    }

    private static List<ClinicService.Owner> readListOfOwner(JsonReader in) {
        return in.list(ClinicServiceJson::readOwner);
    }

    private static void writeListOfOwner(JsonWriter out, List<ClinicService.Owner> value) {
        out.list(value, ClinicServiceJson::writeOwner);
    }

    private static List<ClinicService.Pet> readListOfPet(JsonReader in) {
        return in.list(ClinicServiceJson::readPet);
    }

    private static void writeListOfPet(JsonWriter out, List<ClinicService.Pet> value) {
        out.list(value, ClinicServiceJson::writePet);
    }

    private static List<ClinicService.PetType> readListOfPetType(JsonReader in) {
        return in.list(ClinicServiceJson::readPetType);
    }

    private static void writeListOfPetType(JsonWriter out, List<ClinicService.PetType> value) {
        out.list(value, ClinicServiceJson::writePetType);
    }

    private static List<ClinicService.Specialty> readListOfSpecialty(JsonReader in) {
        return in.list(ClinicServiceJson::readSpecialty);
    }

    private static void writeListOfSpecialty(JsonWriter out, List<ClinicService.Specialty> value) {
        out.list(value, ClinicServiceJson::writeSpecialty);
    }

    private static List<ClinicService.Vet> readListOfVet(JsonReader in) {
        return in.list(ClinicServiceJson::readVet);
    }

    private static void writeListOfVet(JsonWriter out, List<ClinicService.Vet> value) {
        out.list(value, ClinicServiceJson::writeVet);
    }

    private static List<ClinicService.Visit> readListOfVisit(JsonReader in) {
        return in.list(ClinicServiceJson::readVisit);
    }

    private static void writeListOfVisit(JsonWriter out, List<ClinicService.Visit> value) {
        out.list(value, ClinicServiceJson::writeVisit);
    }

    private static void writeNullableInteger(JsonWriter out, Integer value) {
        if (value == null) {
            out.nullValue();
        } else {
            out.value(value);
        }
    }

    private static void writeNullableLocalDate(JsonWriter out, LocalDate value) {
        if (value == null) {
            out.nullValue();
        } else {
            out.scalar(Scalar.LOCAL_DATE, value);
        }
    }

    private static void writeNullableString(JsonWriter out, String value) {
        if (value == null) {
            out.nullValue();
        } else {
            out.value(value);
        }
    }

    private static ClinicService.Owner readOwner(JsonReader in) {
        Integer id = null;
        String firstName = null;
        String lastName = null;
        String address = null;
        String telephone = null;
        List<ClinicService.Pet> pets = null;
        var object = in.object(OWNER_FIELDS_2);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.intValue();
                case 1 -> firstName = in.string();
                case 2 -> lastName = in.string();
                case 3 -> address = in.string();
                case 4 -> telephone = in.string();
                case 5 -> {
                    in.refuseNull();
                    pets = in.list(ClinicServiceJson::readPet);
                }
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.Owner(id, firstName, lastName, address, telephone, pets);
    }

    private static void writeOwner(JsonWriter out, ClinicService.Owner value) {
        out.beginObject();
        out.name(OWNER_FIELDS_2, 0);
        out.value(value.id());
        out.name(OWNER_FIELDS_2, 1);
        out.value(value.firstName());
        out.name(OWNER_FIELDS_2, 2);
        out.value(value.lastName());
        out.name(OWNER_FIELDS_2, 3);
        out.value(value.address());
        out.name(OWNER_FIELDS_2, 4);
        out.value(value.telephone());
        out.name(OWNER_FIELDS_2, 5);
        out.list(value.pets(), ClinicServiceJson::writePet);
        out.endObject();
    }

    private static ClinicService.OwnerFields readOwnerFields(JsonReader in) {
        String firstName = null;
        String lastName = null;
        String address = null;
        String telephone = null;
        var object = in.object(OWNER_FIELDS_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> {
                    firstName = in.string();
                    in.check(!firstName.isBlank(), "must not be blank");
                    in.check(
                            firstName.codePointCount(0, firstName.length()) <= 30,
                            "must have at most 30 characters");
                }
                case 1 -> {
                    lastName = in.string();
                    in.check(!lastName.isBlank(), "must not be blank");
                    in.check(
                            lastName.codePointCount(0, lastName.length()) <= 30,
                            "must have at most 30 characters");
                }
                case 2 -> {
                    address = in.string();
                    in.check(!address.isBlank(), "must not be blank");
                }
                case 3 -> {
                    telephone = in.string();
                    in.check(PATTERN.matcher(telephone).matches(), "must match [0-9]{1,20}");
                }
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.OwnerFields(firstName, lastName, address, telephone);
    }

    private static void writeOwnerFields(JsonWriter out, ClinicService.OwnerFields value) {
        out.beginObject();
        out.name(OWNER_FIELDS_FIELDS, 0);
        out.value(value.firstName());
        out.name(OWNER_FIELDS_FIELDS, 1);
        out.value(value.lastName());
        out.name(OWNER_FIELDS_FIELDS, 2);
        out.value(value.address());
        out.name(OWNER_FIELDS_FIELDS, 3);
        out.value(value.telephone());
        out.endObject();
    }

    private static ClinicService.Pet readPet(JsonReader in) {
        Integer id = null;
        String name = null;
        LocalDate birthDate = null;
        ClinicService.PetType type = null;
        var object = in.object(PET_FIELDS_2);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.intValue();
                case 1 -> name = in.string();
                case 2 -> birthDate = in.takeNone() ? null : in.scalar(Scalar.LOCAL_DATE);
                case 3 -> type = readPetType(in);
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.Pet(id, name, birthDate, type);
    }

    private static void writePet(JsonWriter out, ClinicService.Pet value) {
        out.beginObject();
        out.name(PET_FIELDS_2, 0);
        out.value(value.id());
        out.name(PET_FIELDS_2, 1);
        out.value(value.name());
        out.name(PET_FIELDS_2, 2);
        writeNullableLocalDate(out, value.birthDate());
        out.name(PET_FIELDS_2, 3);
        writePetType(out, value.type());
        out.endObject();
    }

    private static ClinicService.PetFields readPetFields(JsonReader in) {
        String name = null;
        LocalDate birthDate = null;
        ClinicService.PetType type = null;
        var object = in.object(PET_FIELDS_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> {
                    name = in.string();
                    in.check(!name.isBlank(), "must not be blank");
                }
                case 1 -> birthDate = in.takeNone() ? null : in.scalar(Scalar.LOCAL_DATE);
                case 2 -> type = readPetType(in);
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.PetFields(name, birthDate, type);
    }

    private static void writePetFields(JsonWriter out, ClinicService.PetFields value) {
        out.beginObject();
        out.name(PET_FIELDS_FIELDS, 0);
        out.value(value.name());
        out.name(PET_FIELDS_FIELDS, 1);
        writeNullableLocalDate(out, value.birthDate());
        out.name(PET_FIELDS_FIELDS, 2);
        writePetType(out, value.type());
        out.endObject();
    }

    private static ClinicService.PetType readPetType(JsonReader in) {
        Integer id = null;
        String name = null;
        var object = in.object(PET_TYPE_FIELDS_2);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.intValue();
                case 1 -> name = in.takeNull() ? null : in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.PetType(id, name);
    }

    private static void writePetType(JsonWriter out, ClinicService.PetType value) {
        out.beginObject();
        out.name(PET_TYPE_FIELDS_2, 0);
        out.value(value.id());
        out.name(PET_TYPE_FIELDS_2, 1);
        writeNullableString(out, value.name());
        out.endObject();
    }

    private static ClinicService.PetTypeFields readPetTypeFields(JsonReader in) {
        String name = null;
        var object = in.object(PET_TYPE_FIELDS_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> {
                    name = in.string();
                    in.check(!name.isBlank(), "must not be blank");
                }
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.PetTypeFields(name);
    }

    private static void writePetTypeFields(JsonWriter out, ClinicService.PetTypeFields value) {
        out.beginObject();
        out.name(PET_TYPE_FIELDS_FIELDS, 0);
        out.value(value.name());
        out.endObject();
    }

    private static ClinicService.Specialty readSpecialty(JsonReader in) {
        Integer id = null;
        String name = null;
        var object = in.object(SPECIALTY_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.intValue();
                case 1 -> name = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.Specialty(id, name);
    }

    private static void writeSpecialty(JsonWriter out, ClinicService.Specialty value) {
        out.beginObject();
        out.name(SPECIALTY_FIELDS, 0);
        out.value(value.id());
        out.name(SPECIALTY_FIELDS, 1);
        out.value(value.name());
        out.endObject();
    }

    private static ClinicService.Vet readVet(JsonReader in) {
        Integer id = null;
        String firstName = null;
        String lastName = null;
        var object = in.object(VET_FIELDS_2);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.intValue();
                case 1 -> firstName = in.string();
                case 2 -> lastName = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.Vet(id, firstName, lastName);
    }

    private static void writeVet(JsonWriter out, ClinicService.Vet value) {
        out.beginObject();
        out.name(VET_FIELDS_2, 0);
        out.value(value.id());
        out.name(VET_FIELDS_2, 1);
        out.value(value.firstName());
        out.name(VET_FIELDS_2, 2);
        out.value(value.lastName());
        out.endObject();
    }

    private static ClinicService.VetFields readVetFields(JsonReader in) {
        String firstName = null;
        String lastName = null;
        var object = in.object(VET_FIELDS_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> {
                    firstName = in.string();
                    in.check(!firstName.isBlank(), "must not be blank");
                }
                case 1 -> {
                    lastName = in.string();
                    in.check(!lastName.isBlank(), "must not be blank");
                }
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.VetFields(firstName, lastName);
    }

    private static void writeVetFields(JsonWriter out, ClinicService.VetFields value) {
        out.beginObject();
        out.name(VET_FIELDS_FIELDS, 0);
        out.value(value.firstName());
        out.name(VET_FIELDS_FIELDS, 1);
        out.value(value.lastName());
        out.endObject();
    }

    private static ClinicService.Visit readVisit(JsonReader in) {
        Integer id = null;
        LocalDate date = null;
        String description = null;
        Integer petId = null;
        var object = in.object(VISIT_FIELDS_2);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.intValue();
                case 1 -> date = in.takeNone() ? null : in.scalar(Scalar.LOCAL_DATE);
                case 2 -> description = in.string();
                case 3 -> petId = in.takeNone() ? null : in.intValue();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.Visit(id, date, description, petId);
    }

    private static void writeVisit(JsonWriter out, ClinicService.Visit value) {
        out.beginObject();
        out.name(VISIT_FIELDS_2, 0);
        out.value(value.id());
        out.name(VISIT_FIELDS_2, 1);
        writeNullableLocalDate(out, value.date());
        out.name(VISIT_FIELDS_2, 2);
        out.value(value.description());
        out.name(VISIT_FIELDS_2, 3);
        writeNullableInteger(out, value.petId());
        out.endObject();
    }

    private static ClinicService.VisitFields readVisitFields(JsonReader in) {
        LocalDate date = null;
        String description = null;
        var object = in.object(VISIT_FIELDS_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> date = in.takeNone() ? null : in.scalar(Scalar.LOCAL_DATE);
                case 1 -> {
                    description = in.string();
                    in.check(!description.isBlank(), "must not be blank");
                }
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClinicService.VisitFields(date, description);
    }

    private static void writeVisitFields(JsonWriter out, ClinicService.VisitFields value) {
        out.beginObject();
        out.name(VISIT_FIELDS_FIELDS, 0);
        writeNullableLocalDate(out, value.date());
        out.name(VISIT_FIELDS_FIELDS, 1);
        out.value(value.description());
        out.endObject();
    }
}
