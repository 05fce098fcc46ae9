package io.doudou.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;

/** One side of a stream, when it receives invalid frames or cannot send. */
@Timeout(20)
class TalkTest {

    private final RecordingLine line = new RecordingLine();
    private final Talk talk = new Talk("the talk", line, Ticker.system());

    /** Records the frames sent; fails once it is cut. */
    private static final class RecordingLine implements Talk.Line {
        private final List<Said> frames = new ArrayList<>();
        private int lost;
        private int closed;
        private boolean isBroken;

        @Override
        public void say(Said next) {
            if (isBroken) {
                throw new Unreachable("the line is cut");
            }
            frames.add(next);
        }

        @Override
        public void lost() {
            lost++;
        }

        @Override
        public void closed() {
            closed++;
        }
    }

    private static Said.Item item(long number) {
        return new Said.Item(number, Message.of("" + number));
    }

    @Test
    void aLostMessageEndsTheStream() {
        talk.heard(item(1));
        talk.heard(item(3));
        assertThat(talk.receive().text()).isEqualTo("1");
        assertThatThrownBy(talk::receive)
                .isInstanceOf(Unknown.class)
                .hasMessage("the talk: the other side sent message 3 after message 1");
        assertThat(line.lost).isEqualTo(1);
        talk.close();
        assertThat(line.frames).containsExactly(new Said.Left());
    }

    @Test
    void anEndAfterALostMessageIsAFailure() {
        talk.heard(item(1));
        talk.heard(new Said.Done(2));
        assertThat(talk.receive().text()).isEqualTo("1");
        assertThatThrownBy(talk::receive).hasMessageContaining("sent 2 messages, of which 1");
    }

    @Test
    void aPeerThatExceedsTheMessageWindowIsCutOff() {
        for (int i = 1; i <= Talk.WINDOW_MESSAGES + 1; i++) {
            talk.heard(item(i));
        }
        for (int i = 1; i <= Talk.WINDOW_MESSAGES; i++) {
            assertThat(talk.receive().text()).isEqualTo("" + i);
        }
        assertThatThrownBy(talk::receive).hasMessageContaining("more than the window allows");
    }

    @Test
    void aPeerThatExceedsTheByteWindowIsCutOff() {
        var third = Message.of(new byte[Talk.WINDOW_BYTES / 3 + 1]);
        for (int i = 1; i <= 4; i++) {
            talk.heard(new Said.Item(i, third));
        }
        for (int i = 1; i <= 3; i++) {
            assertThat(talk.receive()).isEqualTo(third);
        }
        assertThatThrownBy(talk::receive).hasMessageContaining("more than the window allows");
    }

    @Test
    void unreadMessagesOfAllStreamsTogetherAreLimited() {
        var budget = new MessageBudget(1000);
        var large = new Said.Item(1, Message.of(new byte[600]));
        var first = new Talk("the first talk", new RecordingLine(), budget, Ticker.system());
        var second = new Talk("the second talk", new RecordingLine(), budget, Ticker.system());
        first.heard(large);
        second.heard(large);
        assertThatThrownBy(second::receive)
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("more than fits into memory");

        assertThat(first.receive()).isEqualTo(large.message());
        var third = new Talk("the third talk", new RecordingLine(), budget, Ticker.system());
        third.heard(large);
        third.close();
        var fourth = new Talk("the fourth talk", new RecordingLine(), budget, Ticker.system());
        fourth.heard(large);
        assertThat(fourth.receive()).isEqualTo(large.message());
    }

    @Test
    void receivedMessagesAreAcknowledgedInBatches() {
        for (int i = 1; i <= Talk.WINDOW_MESSAGES; i++) {
            talk.heard(item(i));
            talk.receive();
        }
        assertThat(line.frames)
                .containsExactly(
                        new Said.Taken(Talk.WINDOW_MESSAGES / 2),
                        new Said.Taken(Talk.WINDOW_MESSAGES));
    }

    @Test
    void aBrokenConnectionEndsTheStreamForTheSender() {
        talk.send(Message.of("1"));
        line.isBroken = true;
        assertThatThrownBy(() -> talk.send(Message.of("2")))
                .isInstanceOf(Unknown.class)
                .hasMessage("the talk: the line is cut");
        assertThatThrownBy(talk::receive).isInstanceOf(Unknown.class);
        assertThat(line.lost).isEqualTo(1);
    }

    @Test
    void eventsAfterTheEndChangeNothing() {
        talk.heard(item(1));
        talk.heard(new Said.Done(1));
        talk.broken(new Unknown("the connection broke off"));
        talk.heard(new Said.Left());
        assertThat(talk.receive().text()).isEqualTo("1");
        assertThat(talk.receive()).isNull();
        talk.close();
        talk.close();
        assertThat(line.frames).isEmpty();
        assertThat(line.lost).isZero();
        assertThat(line.closed).isEqualTo(1);
    }

    @Test
    void closingEarlyNotifiesThePeerOnce() {
        talk.end();
        talk.end();
        talk.close();
        talk.close();
        assertThat(line.frames).containsExactly(new Said.End(0), new Said.Left());
    }
}
