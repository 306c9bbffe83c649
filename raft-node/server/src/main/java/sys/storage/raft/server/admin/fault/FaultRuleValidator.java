package sys.storage.raft.server.admin.fault;

import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.engine.storage.directory.MemberNameValidator;

/** Validates the fault rules of an admin request. */
final class FaultRuleValidator {

  static final int MAX_RULES = 256;

  private static final long MAX_TTL_MILLIS = 3_600_000;
  private static final int MAX_MILLIS = 60_000;
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  private FaultRuleValidator() {}

  /**
   * Validates a request.
   *
   * @param self this member's name, which a rule must not use as its peer
   * @throws IllegalArgumentException when the request is invalid; the message is for the user
   */
  static void check(FaultRequest.Inject request, String self) {
    checkToken(request.token());
    within("ttlMillis", request.ttlMillis(), MAX_TTL_MILLIS);
    List<FaultRule> rules = request.rules();
    require(
        !rules.isEmpty(),
        "rules is empty: specify at least one, or remove the fault with DELETE /admin/faults/{token}");
    require(
        rules.size() <= MAX_RULES,
        "rules has %d elements, the limit per member is %d".formatted(rules.size(), MAX_RULES));
    for (FaultRule rule : rules) {
      check(rule, self);
    }
  }

  static void checkToken(String token) {
    require(
        TOKEN.matcher(token).matches(),
        "token '%s' must consist of 1 to 64 letters, digits, '.', '_' and '-'"
            .formatted(shown(token)));
  }

  private static void check(FaultRule rule, String self) {
    FaultRule.Kind kind = rule.kind();
    within("percent", rule.percent(), 100);
    within("millis", rule.millis(), MAX_MILLIS);
    if (kind.takesTime()) {
      require(
          rule.millis().isPresent(),
          "%s requires millis between 1 and %d".formatted(kind, MAX_MILLIS));
    } else {
      require(rule.millis().isEmpty(), "%s takes no millis: leave it out".formatted(kind));
    }
    if (kind.ofMessages()) {
      require(rule.direction().isPresent(), kind + " needs a direction: send or receive");
    } else {
      require(
          rule.direction().isEmpty() && rule.peer().isEmpty() && rule.messages().isEmpty(),
          kind + " is a disk fault: omit direction, peer and messages");
    }
    rule.peer().ifPresent(MemberNameValidator::check);
    require(
        rule.peer().isEmpty() || !rule.peer().get().equals(self),
        "peer '%s' is this member itself: specify another member, or omit peer to affect all"
            .formatted(self));
    rule.messages()
        .ifPresent(kinds -> {
          require(!kinds.isEmpty(), "messages is empty: omit it to affect all kinds of message");
          require(
              EnumSet.copyOf(kinds).size() == kinds.size(),
              "messages %s lists the same kind twice".formatted(kinds));
        });
  }

  private static void within(String field, OptionalInt value, int max) {
    if (value.isPresent()) {
      within(field, value.getAsInt(), max);
    }
  }

  private static void within(String field, long value, long max) {
    require(value >= 1 && value <= max, "%s %d is outside 1..%d".formatted(field, value, max));
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }

  private static String shown(String text) {
    return text.length() > 64 ? text.substring(0, 64) + "…" : text;
  }
}
