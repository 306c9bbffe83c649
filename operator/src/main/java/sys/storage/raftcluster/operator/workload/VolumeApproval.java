package sys.storage.raftcluster.operator.workload;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * The value of {@link Annotations#APPROVED_VOLUMES}: a request that is known to get a volume.
 *
 * @param probedGeneration the generation of the spec for which a probe succeeded; 0 if the evidence
 *     is a member's volume
 * @param claimUids the claims that the move replaces; empty once it has ended
 */
public record VolumeApproval(VolumeRequest request, long probedGeneration, List<String> claimUids) {

  private static final Pattern FORM = Pattern.compile("(.*)/([0-9]{1,18})/([0-9]{1,18})/(.*)");
  private static final Pattern UID = Pattern.compile("[^,]+");

  public VolumeApproval {
    claimUids = List.copyOf(claimUids);
  }

  /** Reads the annotation; empty if it is missing or malformed. */
  public static Optional<VolumeApproval> of(RaftCluster cluster) {
    return Optional.ofNullable(cluster.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(Annotations.APPROVED_VOLUMES))
        .map(FORM::matcher)
        .filter(Matcher::matches)
        .map(it ->
            new VolumeApproval(
                new VolumeRequest(it.group(1), Long.parseLong(it.group(2))),
                Long.parseLong(it.group(3)),
                UID.matcher(it.group(4)).results().map(uid -> uid.group()).toList()));
  }

  public String text() {
    return "%s/%s/%s/%s"
        .formatted(
            request.storageClass(), request.bytes(), probedGeneration, String.join(",", claimUids));
  }
}
