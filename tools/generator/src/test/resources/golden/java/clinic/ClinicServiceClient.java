package clinic;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.ErrorForm;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import io.doudou.service.Created;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link ClinicService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ClinicServiceClient implements ClinicService {

    private static final Supplier<ServiceShapes> SHAPES = ClinicServiceShapes::shapes;

    private final ServiceClient client;

    private ClinicServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static ClinicServiceClient of(ServiceClients application) {
        return of(application.client("clinicsvc"));
    }

    /** The service that {@code client} reaches. */
    public static ClinicServiceClient of(ServiceClient client) {
        return new ClinicServiceClient(
                client.errors(
                        ErrorForm.of(
                                "application/json",
                                ClinicServiceJson.CLINIC_ERROR,
                                ClinicError::of)));
    }

    @Override
    public List<ClinicService.Owner> listOwners(Optional<String> lastName) {
        var call =
                Call.of("ListOwners", "GET", "/petclinic/api/owners")
                        .procedure("ClinicService.ListOwners", Passing.NAMED, SHAPES)
                        .query("lastName", Scalar.STRING, lastName.orElse(null));
        return client.json(call, ClinicServiceJson.LIST_OF_OWNER);
    }

    @Override
    public Created<ClinicService.Owner> addOwner(ClinicService.OwnerFields owner) {
        var call =
                Call.of("AddOwner", "POST", "/petclinic/api/owners")
                        .procedure("ClinicService.AddOwner", Passing.BODY, SHAPES)
                        .body("owner", ClinicServiceJson.OWNER_FIELDS, owner);
        return client.created(call, ClinicServiceJson.OWNER);
    }

    @Override
    public ClinicService.Owner getOwner(int ownerId) {
        var call =
                Call.of("Owner", "GET", "/petclinic/api/owners/{ownerId}")
                        .procedure("ClinicService.GetOwner", Passing.NAMED, SHAPES)
                        .path("ownerId", Scalar.INT, ownerId);
        return client.json(call, ClinicServiceJson.OWNER);
    }

    @Override
    public void updateOwner(int ownerId, ClinicService.OwnerFields owner) {
        var call =
                Call.of("UpdateOwner", "PUT", "/petclinic/api/owners/{ownerId}")
                        .procedure("ClinicService.UpdateOwner", Passing.NAMED, SHAPES)
                        .path("ownerId", Scalar.INT, ownerId)
                        .body("owner", ClinicServiceJson.OWNER_FIELDS, owner);
        client.none(call);
    }

    @Override
    public void deleteOwner(int ownerId) {
        var call =
                Call.of("Owner", "DELETE", "/petclinic/api/owners/{ownerId}")
                        .procedure("ClinicService.DeleteOwner", Passing.NAMED, SHAPES)
                        .path("ownerId", Scalar.INT, ownerId);
        client.none(call);
    }

    @Override
    public Created<ClinicService.Pet> addPetToOwner(int ownerId, ClinicService.PetFields pet) {
        var call =
                Call.of("AddPetToOwner", "POST", "/petclinic/api/owners/{ownerId}/pets")
                        .procedure("ClinicService.AddPetToOwner", Passing.NAMED, SHAPES)
                        .path("ownerId", Scalar.INT, ownerId)
                        .body("pet", ClinicServiceJson.PET_FIELDS, pet);
        return client.created(call, ClinicServiceJson.PET);
    }

    @Override
    public ClinicService.Pet getOwnersPet(int ownerId, int petId) {
        var call =
                Call.of("OwnersPet", "GET", "/petclinic/api/owners/{ownerId}/pets/{petId}")
                        .procedure("ClinicService.GetOwnersPet", Passing.NAMED, SHAPES)
                        .path("ownerId", Scalar.INT, ownerId)
                        .path("petId", Scalar.INT, petId);
        return client.json(call, ClinicServiceJson.PET);
    }

    @Override
    public void updateOwnersPet(int ownerId, int petId, ClinicService.PetFields pet) {
        var call =
                Call.of("UpdateOwnersPet", "PUT", "/petclinic/api/owners/{ownerId}/pets/{petId}")
                        .procedure("ClinicService.UpdateOwnersPet", Passing.NAMED, SHAPES)
                        .path("ownerId", Scalar.INT, ownerId)
                        .path("petId", Scalar.INT, petId)
                        .body("pet", ClinicServiceJson.PET_FIELDS, pet);
        client.none(call);
    }

    @Override
    public Created<ClinicService.Visit> addVisitToOwner(
            int ownerId, int petId, ClinicService.VisitFields visit) {
        var call =
                Call.of(
                        "AddVisitToOwner",
                        "POST",
                        "/petclinic/api/owners/{ownerId}/pets/{petId}/visits")
                        .procedure("ClinicService.AddVisitToOwner", Passing.NAMED, SHAPES)
                        .path("ownerId", Scalar.INT, ownerId)
                        .path("petId", Scalar.INT, petId)
                        .body("visit", ClinicServiceJson.VISIT_FIELDS, visit);
        return client.created(call, ClinicServiceJson.VISIT);
    }

    @Override
    public List<ClinicService.Pet> listPets() {
        var call =
                Call.of("ListPets", "GET", "/petclinic/api/pets")
                        .procedure("ClinicService.ListPets", Passing.NAMED, SHAPES);
        return client.json(call, ClinicServiceJson.LIST_OF_PET);
    }

    @Override
    public List<ClinicService.PetType> listPetTypes() {
        var call =
                Call.of("ListPetTypes", "GET", "/petclinic/api/pettypes")
                        .procedure("ClinicService.ListPetTypes", Passing.NAMED, SHAPES);
        return client.json(call, ClinicServiceJson.LIST_OF_PET_TYPE);
    }

    @Override
    public Created<ClinicService.PetType> addPetType(ClinicService.PetTypeFields type) {
        var call =
                Call.of("AddPetType", "POST", "/petclinic/api/pettypes")
                        .procedure("ClinicService.AddPetType", Passing.BODY, SHAPES)
                        .body("type", ClinicServiceJson.PET_TYPE_FIELDS, type);
        return client.created(call, ClinicServiceJson.PET_TYPE);
    }

    @Override
    public ClinicService.PetType getPetType(int petTypeId) {
        var call =
                Call.of("PetType", "GET", "/petclinic/api/pettypes/{petTypeId}")
                        .procedure("ClinicService.GetPetType", Passing.NAMED, SHAPES)
                        .path("petTypeId", Scalar.INT, petTypeId);
        return client.json(call, ClinicServiceJson.PET_TYPE);
    }

    @Override
    public void updatePetType(int petTypeId, ClinicService.PetTypeFields type) {
        var call =
                Call.of("UpdatePetType", "PUT", "/petclinic/api/pettypes/{petTypeId}")
                        .procedure("ClinicService.UpdatePetType", Passing.NAMED, SHAPES)
                        .path("petTypeId", Scalar.INT, petTypeId)
                        .body("type", ClinicServiceJson.PET_TYPE_FIELDS, type);
        client.none(call);
    }

    @Override
    public void deletePetType(int petTypeId) {
        var call =
                Call.of("PetType", "DELETE", "/petclinic/api/pettypes/{petTypeId}")
                        .procedure("ClinicService.DeletePetType", Passing.NAMED, SHAPES)
                        .path("petTypeId", Scalar.INT, petTypeId);
        client.none(call);
    }

    @Override
    public List<ClinicService.Visit> listVisits() {
        var call =
                Call.of("ListVisits", "GET", "/petclinic/api/visits")
                        .procedure("ClinicService.ListVisits", Passing.NAMED, SHAPES);
        return client.json(call, ClinicServiceJson.LIST_OF_VISIT);
    }

    @Override
    public ClinicService.Visit getVisit(int visitId) {
        var call =
                Call.of("Visit", "GET", "/petclinic/api/visits/{visitId}")
                        .procedure("ClinicService.GetVisit", Passing.NAMED, SHAPES)
                        .path("visitId", Scalar.INT, visitId);
        return client.json(call, ClinicServiceJson.VISIT);
    }

    @Override
    public void updateVisit(int visitId, ClinicService.VisitFields visit) {
        var call =
                Call.of("UpdateVisit", "PUT", "/petclinic/api/visits/{visitId}")
                        .procedure("ClinicService.UpdateVisit", Passing.NAMED, SHAPES)
                        .path("visitId", Scalar.INT, visitId)
                        .body("visit", ClinicServiceJson.VISIT_FIELDS, visit);
        client.none(call);
    }

    @Override
    public void deleteVisit(int visitId) {
        var call =
                Call.of("Visit", "DELETE", "/petclinic/api/visits/{visitId}")
                        .procedure("ClinicService.DeleteVisit", Passing.NAMED, SHAPES)
                        .path("visitId", Scalar.INT, visitId);
        client.none(call);
    }

    @Override
    public List<ClinicService.Vet> listVets() {
        var call =
                Call.of("ListVets", "GET", "/petclinic/api/vets")
                        .procedure("ClinicService.ListVets", Passing.NAMED, SHAPES);
        return client.json(call, ClinicServiceJson.LIST_OF_VET);
    }

    @Override
    public Created<ClinicService.Vet> addVet(ClinicService.VetFields vet) {
        var call =
                Call.of("AddVet", "POST", "/petclinic/api/vets")
                        .procedure("ClinicService.AddVet", Passing.BODY, SHAPES)
                        .body("vet", ClinicServiceJson.VET_FIELDS, vet);
        return client.created(call, ClinicServiceJson.VET);
    }

    @Override
    public ClinicService.Vet getVet(int vetId) {
        var call =
                Call.of("Vet", "GET", "/petclinic/api/vets/{vetId}")
                        .procedure("ClinicService.GetVet", Passing.NAMED, SHAPES)
                        .path("vetId", Scalar.INT, vetId);
        return client.json(call, ClinicServiceJson.VET);
    }

    @Override
    public void updateVet(int vetId, ClinicService.VetFields vet) {
        var call =
                Call.of("UpdateVet", "PUT", "/petclinic/api/vets/{vetId}")
                        .procedure("ClinicService.UpdateVet", Passing.NAMED, SHAPES)
                        .path("vetId", Scalar.INT, vetId)
                        .body("vet", ClinicServiceJson.VET_FIELDS, vet);
        client.none(call);
    }

    @Override
    public void deleteVet(int vetId) {
        var call =
                Call.of("Vet", "DELETE", "/petclinic/api/vets/{vetId}")
                        .procedure("ClinicService.DeleteVet", Passing.NAMED, SHAPES)
                        .path("vetId", Scalar.INT, vetId);
        client.none(call);
    }

    @Override
    public List<ClinicService.Specialty> listSpecialties() {
        var call =
                Call.of("ListSpecialties", "GET", "/petclinic/api/specialties")
                        .procedure("ClinicService.ListSpecialties", Passing.NAMED, SHAPES);
        return client.json(call, ClinicServiceJson.LIST_OF_SPECIALTY);
    }
}
