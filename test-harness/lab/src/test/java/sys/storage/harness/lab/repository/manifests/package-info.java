/** What a user installs: the manifests and the Helm chart say the same. */
@NullMarked
package sys.storage.harness.lab.repository.manifests;

import org.jspecify.annotations.NullMarked;
