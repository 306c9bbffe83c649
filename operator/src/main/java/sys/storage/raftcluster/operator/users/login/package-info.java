/** Builds the Secrets from which clients take their logins. */
@NullMarked
package sys.storage.raftcluster.operator.users.login;

import org.jspecify.annotations.NullMarked;
