package sys.storage.harness.lab.livepage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.server.http.page.WebPage;

/** Two simulated clusters side by side. {@code POST play} simulates a list of clicks. */
public final class SimulatedShow implements Show {

  private static final Logger LOG = LoggerFactory.getLogger(SimulatedShow.class);

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  private final Stage stage = new Stage();
  private final WebPage page =
      WebPage.of(
          "What does joint consensus buy you?",
          WebPage.resources(SimulatedShow.class, "tour.html", "buttons.html"),
          WebPage.resources(SimulatedShow.class, "end.html"),
          WebPage.resources(SimulatedShow.class, "tour.js", "page.js"));

  /** The body of a {@code POST play} request. */
  record Ask(List<Press> clicks, long until) {

    /** Rejects a null list or a null click. */
    Ask {
      clicks = List.copyOf(clicks);
    }
  }

  record Press(long at, String press) {}

  /** Starts the clusters in the background, so that they start while the browser does. */
  public SimulatedShow() {
    Thread.ofVirtual().name("first-play").start(() -> stage.play(List.of(), 0));
  }

  @Override
  public WebPage page() {
    return page;
  }

  @Override
  public Answer answer(String what, byte[] body) {
    return what.equals("POST play")
        ? play(body)
        : Answer.text(Answer.NOT_FOUND, "there is nothing here but the page itself");
  }

  private Answer play(byte[] body) {
    try {
      Ask ask =
          Optional.ofNullable(JSON.readValue(body, Ask.class))
              .orElseThrow(() -> new IllegalArgumentException("the request is empty"));
      List<Click> clicks =
          ask.clicks.stream().map(it -> new Click(it.at, Button.parse(it.press))).toList();
      return Answer.of(
          Answer.OK, "application/json", JSON.writeValueAsString(stage.play(clicks, ask.until)));
    } catch (JsonProcessingException e) {
      return Answer.text(
          Answer.BAD_REQUEST, "the request cannot be read: " + e.getOriginalMessage());
    } catch (IOException | IllegalArgumentException e) {
      return Answer.text(Answer.BAD_REQUEST, String.valueOf(e.getMessage()));
    } catch (Stage.DiskNeeded e) {
      return Answer.text(Answer.CONFLICT, String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      LOG.error("the simulation has failed", e);
      return Answer.text(Answer.FAILED, "the simulation has failed: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    stage.close();
  }
}
