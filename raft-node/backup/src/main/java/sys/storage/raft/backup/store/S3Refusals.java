package sys.storage.raft.backup.store;

import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Explains the error answers of S3-compatible stores. */
final class S3Refusals {

  private S3Refusals() {}

  static StoreException of(String store, S3Exception answer) {
    Optional<AwsErrorDetails> details = Optional.ofNullable(answer.awsErrorDetails());
    String code = details.map(AwsErrorDetails::errorCode).orElse("");
    Optional<String> region =
        details
            .map(AwsErrorDetails::sdkHttpResponse)
            .flatMap(it -> it.firstMatchingHeader("x-amz-bucket-region"));
    String words =
        code.isEmpty()
            ? "HTTP " + answer.statusCode()
            : code + ": " + Objects.toString(details.orElseThrow().errorMessage(), "");
    Refusal meaning = meaning(code, answer.statusCode(), region);
    return meaning.toException(store, words, answer);
  }

  private static Refusal meaning(String code, int status, Optional<String> region) {
    return switch (code) {
      case "InvalidAccessKeyId" ->
          Refusal.ofAllCalls("Check AWS_ACCESS_KEY_ID, and that it belongs to this endpoint");
      case "SignatureDoesNotMatch" ->
          Refusal.ofAllCalls("Check AWS_SECRET_ACCESS_KEY, also for a line break at its end");
      case "ExpiredToken", "InvalidToken", "TokenRefreshRequired", "InvalidTokenId" ->
          Refusal.ofAllCalls("Renew the temporary keys, with their AWS_SESSION_TOKEN");
      case "RequestTimeTooSkewed" -> Refusal.ofAllCalls("Correct this machine's clock");
      case "NoSuchBucket" ->
          Refusal.ofAllCalls("Create the bucket, or check its name and the endpoint");
      case "SecondLevelDomainForbidden", "PathStyleDomainForbidden" ->
          Refusal.ofAllCalls("Set virtualHosted, or use --s3-virtual-hosted");
      case "PermanentRedirect",
          "AuthorizationHeaderMalformed",
          "IllegalLocationConstraintException",
          "InvalidRegion" ->
          wrongRegion(region);
      case "InvalidObjectState" -> Refusal.COLD;
      case "AccessDenied" ->
          Refusal.ofOneFile("Check the permissions of the credentials, and the bucket's locks");
      // Amazon sends these with status 400 or 409, and a failed completion inside a 200.
      case "RequestTimeout", "OperationAborted", "InternalError", "BadDigest" -> Refusal.BUSY;
      default -> status / 100 == 3 ? wrongRegion(region) : Refusal.byStatus(status);
    };
  }

  private static Refusal wrongRegion(Optional<String> region) {
    return Refusal.ofAllCalls(
        region.map(it -> "Set the region to " + it).orElse("Check the region and the endpoint"));
  }
}
