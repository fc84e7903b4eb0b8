import java.io.*;
import java.nio.charset.StandardCharsets;
import java.util.*;

/** For each line with a file in base64, prints its names and values as a JSON object, or null if Java refuses it. */
class ReadProperties {
  public static void main(String[] arguments) throws IOException {
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    for (String line; (line = input.readLine()) != null; ) {
      try {
        // It decodes UTF-8, else ISO-8859-1, and calls Properties.load.
        var bundle = new PropertyResourceBundle(new ByteArrayInputStream(Base64.getDecoder().decode(line)));
        var fields = new StringJoiner(",", "{", "}");
        for (var name : bundle.keySet()) fields.add(quoted(name) + ":" + quoted(bundle.getString(name)));
        System.out.println(fields);
      } catch (IllegalArgumentException | IOException error) {
        System.out.println("null");
      }
    }
  }

  static String quoted(String text) {
    var escaped = new StringBuilder("\"");
    for (char each : text.toCharArray()) escaped.append("\\" + "u").append(Integer.toHexString(0x10000 | each), 1, 5);
    return escaped + "\"";
  }
}
