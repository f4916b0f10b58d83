import java.util.UUID;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.VotesApi;

/**
 * Reads an explained result with the generated client, and prints the types of its steps.
 * Arguments: the URL of the platform, an access token, the id of the proposal, and "strict" or "lenient".
 */
public class ResultSteps {
    public static void main(String[] args) throws Exception {
        ApiClient client = FirstVote.client(args[0], args[1]);
        if (args[3].equals("lenient")) {
            NewEnumValues.readAsNull(client);
        }
        UUID id = UUID.fromString(args[2]);
        var result = FirstVote.retry(() -> new VotesApi(client).result(id, true, null));
        System.out.println(
                result.getSteps().stream()
                        .map(step -> step.getActualInstance().getClass().getSimpleName())
                        .distinct()
                        .toList());
    }
}
