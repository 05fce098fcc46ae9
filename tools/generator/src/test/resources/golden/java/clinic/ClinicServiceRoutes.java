package clinic;

import io.doudou.codec.Scalar;
import io.doudou.http.ErrorForm;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import java.util.Optional;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link ClinicService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ClinicServiceRoutes {

    private final ClinicService service;

    private ClinicServiceRoutes(ClinicService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(ClinicService service) {
        var routes = new ClinicServiceRoutes(service);
        return Routes.of("clinicsvc", ClinicService.class)
                .documented(ClinicService.class::getResourceAsStream)
                .shaped(ClinicServiceShapes::shapes)
                .errors(
                        ErrorForm.of(
                                "application/json",
                                ClinicServiceJson.CLINIC_ERROR,
                                ClinicError::of))
                .route(
                        Route.of("ListOwners", "GET", "/petclinic/api/owners", routes::listOwners)
                                .procedure("ClinicService.ListOwners", Passing.NAMED))
                .route(
                        Route.of("AddOwner", "POST", "/petclinic/api/owners", routes::addOwner)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.AddOwner", Passing.BODY))
                .route(
                        Route.of(
                                "Owner", "GET", "/petclinic/api/owners/{ownerId}", routes::getOwner)
                                .procedure("ClinicService.GetOwner", Passing.NAMED))
                .route(
                        Route.of(
                                "UpdateOwner",
                                "PUT",
                                "/petclinic/api/owners/{ownerId}",
                                routes::updateOwner)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.UpdateOwner", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of(
                                "Owner",
                                "DELETE",
                                "/petclinic/api/owners/{ownerId}",
                                routes::deleteOwner)
                                .procedure("ClinicService.DeleteOwner", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of(
                                "AddPetToOwner",
                                "POST",
                                "/petclinic/api/owners/{ownerId}/pets",
                                routes::addPetToOwner)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.AddPetToOwner", Passing.NAMED))
                .route(
                        Route.of(
                                "OwnersPet",
                                "GET",
                                "/petclinic/api/owners/{ownerId}/pets/{petId}",
                                routes::getOwnersPet)
                                .procedure("ClinicService.GetOwnersPet", Passing.NAMED))
                .route(
                        Route.of(
                                "UpdateOwnersPet",
                                "PUT",
                                "/petclinic/api/owners/{ownerId}/pets/{petId}",
                                routes::updateOwnersPet)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.UpdateOwnersPet", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of(
                                "AddVisitToOwner",
                                "POST",
                                "/petclinic/api/owners/{ownerId}/pets/{petId}/visits",
                                routes::addVisitToOwner)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.AddVisitToOwner", Passing.NAMED))
                .route(
                        Route.of("ListPets", "GET", "/petclinic/api/pets", routes::listPets)
                                .procedure("ClinicService.ListPets", Passing.NAMED))
                .route(
                        Route.of(
                                "ListPetTypes",
                                "GET",
                                "/petclinic/api/pettypes",
                                routes::listPetTypes)
                                .procedure("ClinicService.ListPetTypes", Passing.NAMED))
                .route(
                        Route.of(
                                "AddPetType", "POST", "/petclinic/api/pettypes", routes::addPetType)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.AddPetType", Passing.BODY))
                .route(
                        Route.of(
                                "PetType",
                                "GET",
                                "/petclinic/api/pettypes/{petTypeId}",
                                routes::getPetType)
                                .procedure("ClinicService.GetPetType", Passing.NAMED))
                .route(
                        Route.of(
                                "UpdatePetType",
                                "PUT",
                                "/petclinic/api/pettypes/{petTypeId}",
                                routes::updatePetType)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.UpdatePetType", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of(
                                "PetType",
                                "DELETE",
                                "/petclinic/api/pettypes/{petTypeId}",
                                routes::deletePetType)
                                .procedure("ClinicService.DeletePetType", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of("ListVisits", "GET", "/petclinic/api/visits", routes::listVisits)
                                .procedure("ClinicService.ListVisits", Passing.NAMED))
                .route(
                        Route.of(
                                "Visit", "GET", "/petclinic/api/visits/{visitId}", routes::getVisit)
                                .procedure("ClinicService.GetVisit", Passing.NAMED))
                .route(
                        Route.of(
                                "UpdateVisit",
                                "PUT",
                                "/petclinic/api/visits/{visitId}",
                                routes::updateVisit)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.UpdateVisit", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of(
                                "Visit",
                                "DELETE",
                                "/petclinic/api/visits/{visitId}",
                                routes::deleteVisit)
                                .procedure("ClinicService.DeleteVisit", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of("ListVets", "GET", "/petclinic/api/vets", routes::listVets)
                                .procedure("ClinicService.ListVets", Passing.NAMED))
                .route(
                        Route.of("AddVet", "POST", "/petclinic/api/vets", routes::addVet)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.AddVet", Passing.BODY))
                .route(
                        Route.of("Vet", "GET", "/petclinic/api/vets/{vetId}", routes::getVet)
                                .procedure("ClinicService.GetVet", Passing.NAMED))
                .route(
                        Route.of(
                                "UpdateVet",
                                "PUT",
                                "/petclinic/api/vets/{vetId}",
                                routes::updateVet)
                                .consuming(MediaType.JSON)
                                .procedure("ClinicService.UpdateVet", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of("Vet", "DELETE", "/petclinic/api/vets/{vetId}", routes::deleteVet)
                                .procedure("ClinicService.DeleteVet", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of(
                                "ListSpecialties",
                                "GET",
                                "/petclinic/api/specialties",
                                routes::listSpecialties)
                                .procedure("ClinicService.ListSpecialties", Passing.NAMED));
    }

    private Response listOwners(Request request) {
        var input = Input.of(request);
        var lastName = input.query("lastName").optional(Scalar.STRING);
        input.throwIfInvalid();
        return Response.json(
                request,
                ClinicServiceJson.LIST_OF_OWNER,
                service.listOwners(Optional.ofNullable(lastName)));
    }

    private Response addOwner(Request request) {
        var input = Input.of(request);
        var owner = input.body("owner", ClinicServiceJson.OWNER_FIELDS);
        input.throwIfInvalid();
        return Response.created(request, ClinicServiceJson.OWNER, service.addOwner(owner));
    }

    private Response getOwner(Request request) {
        var input = Input.of(request);
        var ownerId = input.path("ownerId").required(Scalar.INT);
        input.throwIfInvalid();
        return Response.json(request, ClinicServiceJson.OWNER, service.getOwner(ownerId));
    }

    private Response updateOwner(Request request) {
        var input = Input.of(request);
        var ownerId = input.path("ownerId").required(Scalar.INT);
        var owner = input.body("owner", ClinicServiceJson.OWNER_FIELDS);
        input.throwIfInvalid();
        service.updateOwner(ownerId, owner);
        return Response.noContent();
    }

    private Response deleteOwner(Request request) {
        var input = Input.of(request);
        var ownerId = input.path("ownerId").required(Scalar.INT);
        input.throwIfInvalid();
        service.deleteOwner(ownerId);
        return Response.noContent();
    }

    private Response addPetToOwner(Request request) {
        var input = Input.of(request);
        var ownerId = input.path("ownerId").required(Scalar.INT);
        var pet = input.body("pet", ClinicServiceJson.PET_FIELDS);
        input.throwIfInvalid();
        return Response.created(
                request, ClinicServiceJson.PET, service.addPetToOwner(ownerId, pet));
    }

    private Response getOwnersPet(Request request) {
        var input = Input.of(request);
        var ownerId = input.path("ownerId").required(Scalar.INT);
        var petId = input.path("petId").required(Scalar.INT);
        input.throwIfInvalid();
        return Response.json(request, ClinicServiceJson.PET, service.getOwnersPet(ownerId, petId));
    }

    private Response updateOwnersPet(Request request) {
        var input = Input.of(request);
        var ownerId = input.path("ownerId").required(Scalar.INT);
        var petId = input.path("petId").required(Scalar.INT);
        var pet = input.body("pet", ClinicServiceJson.PET_FIELDS);
        input.throwIfInvalid();
        service.updateOwnersPet(ownerId, petId, pet);
        return Response.noContent();
    }

    private Response addVisitToOwner(Request request) {
        var input = Input.of(request);
        var ownerId = input.path("ownerId").required(Scalar.INT);
        var petId = input.path("petId").required(Scalar.INT);
        var visit = input.body("visit", ClinicServiceJson.VISIT_FIELDS);
        input.throwIfInvalid();
        return Response.created(
                request, ClinicServiceJson.VISIT, service.addVisitToOwner(ownerId, petId, visit));
    }

    private Response listPets(Request request) {
        return Response.json(request, ClinicServiceJson.LIST_OF_PET, service.listPets());
    }

    private Response listPetTypes(Request request) {
        return Response.json(request, ClinicServiceJson.LIST_OF_PET_TYPE, service.listPetTypes());
    }

    private Response addPetType(Request request) {
        var input = Input.of(request);
        var type = input.body("type", ClinicServiceJson.PET_TYPE_FIELDS);
        input.throwIfInvalid();
        return Response.created(request, ClinicServiceJson.PET_TYPE, service.addPetType(type));
    }

    private Response getPetType(Request request) {
        var input = Input.of(request);
        var petTypeId = input.path("petTypeId").required(Scalar.INT);
        input.throwIfInvalid();
        return Response.json(request, ClinicServiceJson.PET_TYPE, service.getPetType(petTypeId));
    }

    private Response updatePetType(Request request) {
        var input = Input.of(request);
        var petTypeId = input.path("petTypeId").required(Scalar.INT);
        var type = input.body("type", ClinicServiceJson.PET_TYPE_FIELDS);
        input.throwIfInvalid();
        service.updatePetType(petTypeId, type);
        return Response.noContent();
    }

    private Response deletePetType(Request request) {
        var input = Input.of(request);
        var petTypeId = input.path("petTypeId").required(Scalar.INT);
        input.throwIfInvalid();
        service.deletePetType(petTypeId);
        return Response.noContent();
    }

    private Response listVisits(Request request) {
        return Response.json(request, ClinicServiceJson.LIST_OF_VISIT, service.listVisits());
    }

    private Response getVisit(Request request) {
        var input = Input.of(request);
        var visitId = input.path("visitId").required(Scalar.INT);
        input.throwIfInvalid();
        return Response.json(request, ClinicServiceJson.VISIT, service.getVisit(visitId));
    }

    private Response updateVisit(Request request) {
        var input = Input.of(request);
        var visitId = input.path("visitId").required(Scalar.INT);
        var visit = input.body("visit", ClinicServiceJson.VISIT_FIELDS);
        input.throwIfInvalid();
        service.updateVisit(visitId, visit);
        return Response.noContent();
    }

    private Response deleteVisit(Request request) {
        var input = Input.of(request);
        var visitId = input.path("visitId").required(Scalar.INT);
        input.throwIfInvalid();
        service.deleteVisit(visitId);
        return Response.noContent();
    }

    private Response listVets(Request request) {
        return Response.json(request, ClinicServiceJson.LIST_OF_VET, service.listVets());
    }

    private Response addVet(Request request) {
        var input = Input.of(request);
        var vet = input.body("vet", ClinicServiceJson.VET_FIELDS);
        input.throwIfInvalid();
        return Response.created(request, ClinicServiceJson.VET, service.addVet(vet));
    }

    private Response getVet(Request request) {
        var input = Input.of(request);
        var vetId = input.path("vetId").required(Scalar.INT);
        input.throwIfInvalid();
        return Response.json(request, ClinicServiceJson.VET, service.getVet(vetId));
    }

    private Response updateVet(Request request) {
        var input = Input.of(request);
        var vetId = input.path("vetId").required(Scalar.INT);
        var vet = input.body("vet", ClinicServiceJson.VET_FIELDS);
        input.throwIfInvalid();
        service.updateVet(vetId, vet);
        return Response.noContent();
    }

    private Response deleteVet(Request request) {
        var input = Input.of(request);
        var vetId = input.path("vetId").required(Scalar.INT);
        input.throwIfInvalid();
        service.deleteVet(vetId);
        return Response.noContent();
    }

    private Response listSpecialties(Request request) {
        return Response.json(
                request, ClinicServiceJson.LIST_OF_SPECIALTY, service.listSpecialties());
    }
}
