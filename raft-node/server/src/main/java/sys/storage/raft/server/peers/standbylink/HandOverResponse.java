package sys.storage.raft.server.peers.standbylink;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The response to {@code POST /standby/hand-over}.
 *
 * @param fenced see {@code PrimaryClient#handOver}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record HandOverResponse(boolean fenced) {}
