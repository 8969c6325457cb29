import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;

/**
 * Lets a client in if its token is a URL with a valid AWS Signature Version 4. It uses no code of AWS.
 * The JAAS options of the listener are the only known key, and the region.
 */
public class SignatureValidator implements AuthenticateCallbackHandler {
  private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
      implements OAuthBearerToken {}

  private Map<String, ?> options;

  @Override
  public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
    options = entries.get(0).getOptions();
  }

  @Override
  public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
    for (Callback callback : callbacks) {
      if (!(callback instanceof OAuthBearerValidatorCallback login)) throw new UnsupportedCallbackException(callback);
      try {
        validate(login);
      } catch (GeneralSecurityException error) {
        throw new IOException(error);
      }
    }
  }

  private void validate(OAuthBearerValidatorCallback login) throws GeneralSecurityException {
    var url = URI.create(new String(Base64.getUrlDecoder().decode(login.tokenValue()), UTF_8));
    var query = new TreeMap<String, String>();
    for (String pair : url.getRawQuery().split("&")) {
      String[] parts = pair.split("=", 2);
      query.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
    }
    String signature = query.remove("X-Amz-Signature");
    query.remove("User-Agent");

    String time = query.get("X-Amz-Date");
    String scope = time.substring(0, 8) + "/" + options.get("region") + "/kafka-cluster/aws4_request";
    long signedMs = OffsetDateTime.parse(time, DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX")).toEpochSecond() * 1000;
    long expiryMs = signedMs + Long.parseLong(query.get("X-Amz-Expires")) * 1000;
    boolean isValid = query.get("Action").equals("kafka-cluster:Connect")
        && query.get("X-Amz-Credential").equals(options.get("keyId") + "/" + scope)
        && System.currentTimeMillis() < expiryMs
        && sign(query, scope).equals(signature);
    if (isValid) login.token(new Token(login.tokenValue(), Set.of(), expiryMs, "chaos", signedMs));
    else login.error("invalid_token", null, null);
  }

  private String sign(TreeMap<String, String> query, String scope) throws GeneralSecurityException {
    String sortedQuery = query.entrySet().stream()
        .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
        .collect(joining("&"));
    String header = "host:kafka." + options.get("region") + ".amazonaws.com\n";
    String request = String.join("\n", "GET", "/", sortedQuery, header, "host", hash(""));
    byte[] key = ("AWS4" + options.get("secretKey")).getBytes(UTF_8);
    for (String part : scope.split("/")) key = hmac(key, part);
    String signed = String.join("\n", "AWS4-HMAC-SHA256", query.get("X-Amz-Date"), scope, hash(request));
    return HexFormat.of().formatHex(hmac(key, signed));
  }

  private static String hash(String text) throws GeneralSecurityException {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
  }

  private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text.getBytes(UTF_8));
  }

  @Override
  public void close() {}
}
