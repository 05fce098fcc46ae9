package library.members.service;

import static library.members.service.StoredMemberTable.STORED_MEMBER;
import static library.members.service.StoredReminderTable.STORED_REMINDER;

import io.doudou.call.Caller;
import io.doudou.data.Database;
import io.doudou.fault.Fault;
import io.doudou.service.Created;

import library.loans.ReminderEvents;
import library.members.Card;
import library.members.Member;
import library.members.MemberService;
import library.members.NewMember;

import java.util.List;
import java.util.UUID;

/** Stores members and their reminders in a database. */
final class StoredMembers implements MemberService, ReminderEvents {

    private final StoredMemberDao members;
    private final StoredReminderDao reminders;

    StoredMembers(Database database) {
        this.members = StoredMemberDao.of(database);
        this.reminders = StoredReminderDao.of(database);
    }

    @Override
    public Created<Card> signUp(NewMember member) {
        var card = UUID.randomUUID().toString();
        var added = members.insert(new StoredMember(0, member.name(), member.email(), card));
        return Created.at("/holder", new Card(card, toMember(added)));
    }

    @Override
    public Member getHolder(String card) {
        return members.select(STORED_MEMBER.CARD.eq(card)).stream()
                .findFirst()
                .map(StoredMembers::toMember)
                .orElseThrow(() -> new Fault(401, "card.unknown", "Nobody has this card."));
    }

    private static Member toMember(StoredMember member) {
        return new Member(member.id(), member.name(), member.email());
    }

    @Override
    public List<String> getReminders() {
        long reader = Long.parseLong(Caller.current().name());
        return reminders
                .select(STORED_REMINDER.MEMBER_ID.eq(reader), STORED_REMINDER.DUE.desc())
                .stream()
                .map(StoredReminder::text)
                .toList();
    }

    // region: listen
    @Override
    public void overdue(Overdue event) {
        var text = "Please bring back \"" + event.title() + "\".";
        // An event may arrive twice, so it must not add a second row.
        reminders.upsert(new StoredReminder(event.loanId(), event.memberId(), text, event.due()));
    }
    // endregion
}
