package clinic;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link ClinicService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ClinicServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private ClinicServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("clinic").fromJava();
        shapes.record("ClinicError")
                .field("status", Cardinality.ONE, FieldKind.INT32)
                .field("error", Cardinality.ONE, FieldKind.STRING)
                .field("message", Cardinality.ONE, FieldKind.STRING)
                .field("path", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Owner")
                .field("id", Cardinality.ONE, FieldKind.INT32)
                .field("firstName", Cardinality.ONE, FieldKind.STRING)
                .field("lastName", Cardinality.ONE, FieldKind.STRING)
                .field("address", Cardinality.ONE, FieldKind.STRING)
                .field("telephone", Cardinality.ONE, FieldKind.STRING)
                .field("pets", Cardinality.MANY, "Pet");
        shapes.record("OwnerFields")
                .field("firstName", Cardinality.ONE, FieldKind.STRING)
                .field("lastName", Cardinality.ONE, FieldKind.STRING)
                .field("address", Cardinality.ONE, FieldKind.STRING)
                .field("telephone", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Pet")
                .field("id", Cardinality.ONE, FieldKind.INT32)
                .field("name", Cardinality.ONE, FieldKind.STRING)
                .field("birthDate", Cardinality.OPTIONAL, FieldKind.TEXT)
                .field("type", Cardinality.ONE, "PetType");
        shapes.record("PetFields")
                .field("name", Cardinality.ONE, FieldKind.STRING)
                .field("birthDate", Cardinality.OPTIONAL, FieldKind.TEXT)
                .field("type", Cardinality.ONE, "PetType");
        shapes.record("PetType")
                .field("id", Cardinality.ONE, FieldKind.INT32)
                .field("name", Cardinality.OPTIONAL, FieldKind.STRING);
        shapes.record("PetTypeFields").field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Specialty")
                .field("id", Cardinality.ONE, FieldKind.INT32)
                .field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Vet")
                .field("id", Cardinality.ONE, FieldKind.INT32)
                .field("firstName", Cardinality.ONE, FieldKind.STRING)
                .field("lastName", Cardinality.ONE, FieldKind.STRING);
        shapes.record("VetFields")
                .field("firstName", Cardinality.ONE, FieldKind.STRING)
                .field("lastName", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Visit")
                .field("id", Cardinality.ONE, FieldKind.INT32)
                .field("date", Cardinality.OPTIONAL, FieldKind.TEXT)
                .field("description", Cardinality.ONE, FieldKind.STRING)
                .field("petId", Cardinality.OPTIONAL, FieldKind.INT32);
        shapes.record("VisitFields")
                .field("date", Cardinality.OPTIONAL, FieldKind.TEXT)
                .field("description", Cardinality.ONE, FieldKind.STRING);
        shapes.record("ListOwnersRequest")
                .field("lastName", Cardinality.OPTIONAL, FieldKind.STRING);
        shapes.value("ListOfOwner").field("value", Cardinality.MANY, "Owner");
        shapes.record("GetOwnerRequest").field("ownerId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("UpdateOwnerRequest")
                .field("ownerId", Cardinality.ONE, FieldKind.INT32)
                .field("owner", Cardinality.ONE, "OwnerFields");
        shapes.record("Empty");
        shapes.record("DeleteOwnerRequest").field("ownerId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("AddPetToOwnerRequest")
                .field("ownerId", Cardinality.ONE, FieldKind.INT32)
                .field("pet", Cardinality.ONE, "PetFields");
        shapes.record("GetOwnersPetRequest")
                .field("ownerId", Cardinality.ONE, FieldKind.INT32)
                .field("petId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("UpdateOwnersPetRequest")
                .field("ownerId", Cardinality.ONE, FieldKind.INT32)
                .field("petId", Cardinality.ONE, FieldKind.INT32)
                .field("pet", Cardinality.ONE, "PetFields");
        shapes.record("AddVisitToOwnerRequest")
                .field("ownerId", Cardinality.ONE, FieldKind.INT32)
                .field("petId", Cardinality.ONE, FieldKind.INT32)
                .field("visit", Cardinality.ONE, "VisitFields");
        shapes.record("ListPetsRequest");
        shapes.value("ListOfPet").field("value", Cardinality.MANY, "Pet");
        shapes.record("ListPetTypesRequest");
        shapes.value("ListOfPetType").field("value", Cardinality.MANY, "PetType");
        shapes.record("GetPetTypeRequest").field("petTypeId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("UpdatePetTypeRequest")
                .field("petTypeId", Cardinality.ONE, FieldKind.INT32)
                .field("type", Cardinality.ONE, "PetTypeFields");
        shapes.record("DeletePetTypeRequest").field("petTypeId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("ListVisitsRequest");
        shapes.value("ListOfVisit").field("value", Cardinality.MANY, "Visit");
        shapes.record("GetVisitRequest").field("visitId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("UpdateVisitRequest")
                .field("visitId", Cardinality.ONE, FieldKind.INT32)
                .field("visit", Cardinality.ONE, "VisitFields");
        shapes.record("DeleteVisitRequest").field("visitId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("ListVetsRequest");
        shapes.value("ListOfVet").field("value", Cardinality.MANY, "Vet");
        shapes.record("GetVetRequest").field("vetId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("UpdateVetRequest")
                .field("vetId", Cardinality.ONE, FieldKind.INT32)
                .field("vet", Cardinality.ONE, "VetFields");
        shapes.record("DeleteVetRequest").field("vetId", Cardinality.ONE, FieldKind.INT32);
        shapes.record("ListSpecialtiesRequest");
        shapes.value("ListOfSpecialty").field("value", Cardinality.MANY, "Specialty");
        shapes.procedure("ClinicService.ListOwners", "ListOwnersRequest", "ListOfOwner");
        shapes.procedure("ClinicService.AddOwner", "OwnerFields", "Owner");
        shapes.procedure("ClinicService.GetOwner", "GetOwnerRequest", "Owner");
        shapes.procedure("ClinicService.UpdateOwner", "UpdateOwnerRequest", "Empty");
        shapes.procedure("ClinicService.DeleteOwner", "DeleteOwnerRequest", "Empty");
        shapes.procedure("ClinicService.AddPetToOwner", "AddPetToOwnerRequest", "Pet");
        shapes.procedure("ClinicService.GetOwnersPet", "GetOwnersPetRequest", "Pet");
        shapes.procedure("ClinicService.UpdateOwnersPet", "UpdateOwnersPetRequest", "Empty");
        shapes.procedure("ClinicService.AddVisitToOwner", "AddVisitToOwnerRequest", "Visit");
        shapes.procedure("ClinicService.ListPets", "ListPetsRequest", "ListOfPet");
        shapes.procedure("ClinicService.ListPetTypes", "ListPetTypesRequest", "ListOfPetType");
        shapes.procedure("ClinicService.AddPetType", "PetTypeFields", "PetType");
        shapes.procedure("ClinicService.GetPetType", "GetPetTypeRequest", "PetType");
        shapes.procedure("ClinicService.UpdatePetType", "UpdatePetTypeRequest", "Empty");
        shapes.procedure("ClinicService.DeletePetType", "DeletePetTypeRequest", "Empty");
        shapes.procedure("ClinicService.ListVisits", "ListVisitsRequest", "ListOfVisit");
        shapes.procedure("ClinicService.GetVisit", "GetVisitRequest", "Visit");
        shapes.procedure("ClinicService.UpdateVisit", "UpdateVisitRequest", "Empty");
        shapes.procedure("ClinicService.DeleteVisit", "DeleteVisitRequest", "Empty");
        shapes.procedure("ClinicService.ListVets", "ListVetsRequest", "ListOfVet");
        shapes.procedure("ClinicService.AddVet", "VetFields", "Vet");
        shapes.procedure("ClinicService.GetVet", "GetVetRequest", "Vet");
        shapes.procedure("ClinicService.UpdateVet", "UpdateVetRequest", "Empty");
        shapes.procedure("ClinicService.DeleteVet", "DeleteVetRequest", "Empty");
        shapes.procedure(
                "ClinicService.ListSpecialties", "ListSpecialtiesRequest", "ListOfSpecialty");
        return shapes.build();
    }
}
