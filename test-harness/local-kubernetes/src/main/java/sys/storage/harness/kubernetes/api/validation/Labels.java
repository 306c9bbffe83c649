package sys.storage.harness.kubernetes.api.validation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;

/** The form of labels and of the names of annotations, also in the templates of workloads. */
public final class Labels {

  private static final String VALUE = "(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?";
  private static final Pattern VALUE_PATTERN = Pattern.compile(VALUE);
  private static final String NAME = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";
  private static final Pattern NAME_PATTERN = Pattern.compile(NAME);
  private static final int LONGEST = 63;

  private static final String FORM_OF_NAMES =
      " must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an"
          + " alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for"
          + " validation is '"
          + NAME
          + "')";

  private Labels() {}

  /**
   * @param object has labels and annotations in its metadata: a whole object, or a template
   * @param path of the labels without their last word
   */
  public static List<FieldError> check(JsonNode object, String path) {
    List<FieldError> errors = new ArrayList<>();
    for (Map.Entry<String, String> label : Meta.labels(object).entrySet()) {
      checkName(label.getKey(), label.getKey(), path + ".labels", errors);
      if (label.getValue().length() > LONGEST
          || !VALUE_PATTERN.matcher(label.getValue()).matches()) {
        errors.add(
            FieldError.invalid(
                path + ".labels",
                '"' + label.getValue() + '"',
                "a valid label must be an empty string or consist of alphanumeric characters, '-',"
                    + " '_' or '.', and must start and end with an alphanumeric character (e.g."
                    + " 'MyValue',  or 'my_value',  or '12345', regex used for validation is '"
                    + VALUE
                    + "')"));
      }
    }
    Json.at(object, "metadata", "annotations")
        .fieldNames()
        .forEachRemaining(
            name -> checkName(name, name.toLowerCase(Locale.ROOT), path + ".annotations", errors));
    return errors;
  }

  private static void checkName(String shown, String name, String path, List<FieldError> errors) {
    String[] parts = name.split("/", -1);
    String last = parts[parts.length - 1];
    if (parts.length > 2) {
      errors.add(
          FieldError.invalid(
              path,
              '"' + shown + '"',
              "a qualified name"
                  + FORM_OF_NAMES
                  + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')"));
    } else if (last.length() > LONGEST || !NAME_PATTERN.matcher(last).matches()) {
      errors.add(FieldError.invalid(path, '"' + shown + '"', "name part" + FORM_OF_NAMES));
    } else if (parts.length == 2 && !Names.isSubdomain(parts[0])) {
      errors.add(
          FieldError.invalid(path, '"' + shown + '"', "prefix part " + Names.FORM_OF_SUBDOMAINS));
    }
  }
}
