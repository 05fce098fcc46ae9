package library.members;

import io.doudou.fault.Fault;
import io.doudou.service.Created;
import io.doudou.service.Header;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Service;

import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;

import java.util.List;

/** The members of the library. */
@Service
public interface MemberService {

    /** Creates a member. The card is returned only this once. */
    @Public
    @PermitAll
    @Post("/members")
    Created<Card> signUp(NewMember member);

    /**
     * Returns the holder of a card.
     *
     * @throws Fault 401 card.unknown when no member has this card
     */
    @PermitAll
    Member getHolder(@Header("Library-Card") String card);

    /** Lists the caller's reminders, newest first. */
    @Public
    @RolesAllowed("reader")
    List<String> getReminders();
}
