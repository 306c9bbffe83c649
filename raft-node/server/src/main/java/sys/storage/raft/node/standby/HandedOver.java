package sys.storage.raft.node.standby;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The response to {@code POST /standby/hand-over}.
 *
 * @param fenced see {@link Primary#handOver}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record HandedOver(boolean fenced) {}
