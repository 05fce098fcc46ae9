package chat;

import static org.assertj.core.api.Assertions.assertThat;

import chat.Chat.Event;
import chat.Chat.Message;

import io.doudou.app.Application;
import io.doudou.option.Settings;
import io.doudou.stream.Source;
import io.doudou.testkit.Browser;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** People in browsers and programs in Java talk in one channel. */
class ChatTest {

    @AutoClose private final Application app = Application.onFreePort(Settings.none());

    @BeforeEach
    void start() {
        app.serve(ChatRoutes.of(new Channels())).serve(ChatPage.routes()).start();
    }

    @Test
    @Tag("system")
    void aBrowserAndAJavaProgramTalkInOneChannel(@TempDir Path folder) throws Exception {
        try (var browser = Browser.open(folder)) {
            browser.open(app.address() + "/");
            browser.await("!!document.querySelector('#enter')?.onsubmit");
            browser.eval("document.querySelector('[name=name]').value = 'Ann'");
            browser.click("#enter button");
            browser.await("!document.querySelector('#say').hidden");
            // Ann is in the channel when her own message comes back.
            browser.eval("document.querySelector('[name=text]').value = 'hello <b>Bob</b>'");
            browser.click("#say button");
            browser.await("document.body.innerText.includes('Ann: hello <b>Bob</b>')");

            // region: java
            Chat chat = ChatClient.of(app);
            try (var events = chat.channel(7, "Bob", Source.of(List.of(new Message("hi"))))) {
                assertThat(events.next()).isEqualTo(new Event("Bob", "hi"));
            }
            // endregion
            browser.await("document.body.innerText.includes('Bob: hi')");
            assertThat(browser.problems()).isEmpty();
        }
    }

    @Test
    void aMemberWhoEntersWhileTheLastOneLeavesReceivesEvents() {
        var channels = new Channels();
        var other = CompletableFuture.supplyAsync(() -> missedEvents(channels));

        assertThat(missedEvents(channels) + other.orTimeout(1, TimeUnit.MINUTES).join()).isZero();
    }

    private static int missedEvents(Channels channels) {
        var missed = 0;
        for (var visit = 0; visit < 100_000; visit++) {
            var inbox = channels.enter(7);
            channels.tell(7, new Event("Ann", "hi"));
            missed += inbox.isEmpty() ? 1 : 0;
            channels.leave(7, inbox);
        }
        return missed;
    }
}
