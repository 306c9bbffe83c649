package sys.storage.raft.engine.admin;

import java.util.UUID;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.core.CoreStatus;

/**
 * The result of an admin call, with the cluster ID and status from which the caller gets the
 * operator epoch and configuration index for its next call.
 *
 * @param core the status of the member after it handled the call
 */
public record AdminResultEnvelope<T extends AdminResult>(
    T result, UUID clusterId, CoreStatus core) {}
