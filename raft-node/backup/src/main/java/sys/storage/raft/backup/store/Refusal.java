package sys.storage.raft.backup.store;

import sys.storage.raft.backup.store.StoreException.Kind;

/**
 * What an error answer of a bucket means.
 *
 * @param advice the next step for the user; may be empty
 */
record Refusal(Kind kind, String advice) {

  static final Refusal BUSY = new Refusal(Kind.BUSY, "");
  static final Refusal COLD = ofOneFile("Bring the file back from cold storage if you need it");

  private static final int INSUFFICIENT_STORAGE = 507;

  static Refusal ofAllCalls(String advice) {
    return new Refusal(Kind.FAILED, advice);
  }

  static Refusal ofOneFile(String advice) {
    return new Refusal(Kind.REFUSED, advice);
  }

  /** Interprets an answer whose error code is not known. */
  static Refusal byStatus(int status) {
    return switch (status) {
      case 404 -> new Refusal(Kind.MISSING, "");
      case 408, 429, 500, 502, 503, 504 -> BUSY;
      case 400, 403, 405, 409, 412 -> ofOneFile("");
      case INSUFFICIENT_STORAGE -> ofAllCalls("Make room, or shorten the retention");
      default -> ofAllCalls("");
    };
  }

  StoreException toException(String store, String words, Throwable cause) {
    String said = "%s says %s".formatted(store, words.strip());
    String text = advice.isEmpty() ? said : said.replaceFirst("[.:]$", "") + ". " + advice;
    return new StoreException(kind, text, cause);
  }
}
