@NullMarked
package sys.storage.harness.lab.members.authority;

import org.jspecify.annotations.NullMarked;
