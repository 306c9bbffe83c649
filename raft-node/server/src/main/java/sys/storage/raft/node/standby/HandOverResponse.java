package sys.storage.raft.node.standby;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The response to {@code POST /standby/hand-over}.
 *
 * @param fenced see {@link PrimaryClient#handOver}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record HandOverResponse(boolean fenced) {}
