package sys.storage.harness.simulation.display.picture;

import java.util.List;

/**
 * The content of a diagram.
 *
 * @param nodes the members, one lane each from left to right
 * @param clients the clients, one lane each to the right of the members
 * @param happenings the events, in any order; events of members and clients without a lane are
 *     omitted
 */
public record Story(
    String title, List<String> nodes, List<String> clients, List<Happening> happenings) {

  public Story {
    nodes = List.copyOf(nodes);
    clients = List.copyOf(clients);
    happenings = List.copyOf(happenings);
  }
}
