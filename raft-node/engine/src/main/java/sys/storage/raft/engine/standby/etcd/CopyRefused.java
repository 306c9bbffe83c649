package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.io.Serial;
import java.util.Optional;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.standby.Confirmations;

/** Thrown when a person must act before the cluster can follow an etcd, or switch from it. */
final class CopyRefused extends IOException {
  @Serial private static final long serialVersionUID = 1;

  private final String code;

  CopyRefused(String message) {
    this(message, "");
  }

  private CopyRefused(String message, String code) {
    super(message);
    this.code = code;
  }

  static CopyRefused untilConfirmed(String code, String question) {
    return new CopyRefused(question + ". " + Remedy.CONFIRM.text(code), code);
  }

  /** The confirmation that ends the refusal, if one does. */
  Optional<String> code() {
    return Optional.of(code).filter(it -> !it.isEmpty());
  }

  /** Returns only if a person has confirmed the code, and otherwise asks the question. */
  static void unlessConfirmed(Confirmations confirmations, String code, String question)
      throws CopyRefused {
    if (!confirmations.has(code)) {
      throw untilConfirmed(code, question);
    }
  }
}
