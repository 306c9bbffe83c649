package sys.storage.raft.engine.storage.directory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** Stores the names of the peers that a restored member had in its snapshot. */
public final class FormerPeersFile {

  private final JsonFile file;
  private final String self;

  public FormerPeersFile(DataDirectory directory) {
    file = new JsonFile(directory.disk(), directory.root(), "former-peers.json");
    self = directory.member().name();
  }

  /**
   * Records the other members, provided that this member is one of them. Under any other name, the
   * snapshot comes from elsewhere, and its names may mean unrelated hosts.
   */
  public void write(Collection<String> members) throws IOException {
    if (members.contains(self) && members.size() > 1) {
      ObjectNode json = JsonFile.object();
      var names = json.putArray("names");
      members.stream().filter(name -> !name.equals(self)).forEach(names::add);
      file.write(json);
    }
  }

  /** Returns no names if there is no file. */
  public List<String> read() throws IOException {
    return file.read(json -> json.required("names").valueStream().map(JsonNode::asText).toList())
        .orElse(List.of());
  }

  public void delete() throws IOException {
    file.delete();
  }
}
