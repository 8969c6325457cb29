import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler;

/** Prints the token that AWS's Java library makes of the key and the region in the environment. */
public class PrintToken {
  public static void main(String[] args) throws Exception {
    var handler = new IAMOAuthBearerLoginCallbackHandler();
    handler.configure(Map.of(), "OAUTHBEARER", List.of());
    var callback = new OAuthBearerTokenCallback();
    handler.handle(new Callback[] {callback});
    System.out.println(callback.token().value());
  }
}
