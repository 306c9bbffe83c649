package sys.storage.raft.engine.storage.directory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeSet;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;

/**
 * Stores a voter list that was set outside the log in {@code static-peers.json}. Only the mode
 * unsafe-early-vote uses this file.
 */
final class StaticPeersFile {

  private final JsonFile file;

  StaticPeersFile(Disk disk, Path root) {
    file = new JsonFile(disk, root, "static-peers.json");
  }

  /**
   * Reads the voter list, or returns empty if there is none.
   *
   * @throws CorruptionException when the file is damaged
   */
  Optional<StaticPeers> read() throws IOException {
    return file.read(json -> {
      var voters = new TreeSet<MemberId>();
      json.required("voters").forEach(voter -> voters.add(MemberId.parse(voter.asText())));
      return new StaticPeers(voters, json.required("operatorEpoch").asLong());
    });
  }

  void write(StaticPeers peers) throws IOException {
    ObjectNode json = JsonFile.object().put("operatorEpoch", peers.operatorEpoch());
    var voters = json.putArray("voters");
    peers.voters().forEach(voter -> voters.add(voter.toString()));
    file.write(json);
  }
}
