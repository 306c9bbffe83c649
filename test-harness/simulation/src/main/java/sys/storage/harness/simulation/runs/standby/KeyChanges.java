package sys.storage.harness.simulation.runs.standby;

import com.exceptionfactory.jagged.bech32.Bech32;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import sys.storage.raft.backup.encryption.BackupKeys;

/** A user who begins without encryption, and then puts one new key after another in front. */
final class KeyChanges {

  private static final int KEY_BYTES = 32;

  /** The keys are fixed, because they are part of the file names. */
  private static final List<BackupKeys> STAGES =
      IntStream.range(0, 4).mapToObj(KeyChanges::stage).toList();

  private int stage;

  private static BackupKeys stage(int count) {
    try {
      var identities = new ArrayList<BackupKeys.Identity>();
      for (int number = count; number > 0; number--) {
        byte[] secret = new byte[KEY_BYTES];
        Arrays.fill(secret, (byte) number);
        identities.add(
            BackupKeys.Identity.of(
                Bech32.getEncoder().encode("AGE-SECRET-KEY-", secret).toString()));
      }
      return count == 0 ? BackupKeys.NONE : BackupKeys.of(identities, List.of(), "the Secret");
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  void change() {
    stage = Math.min(stage + 1, STAGES.size() - 1);
  }

  BackupKeys current() {
    return STAGES.get(stage);
  }
}
