import java.util.UUID;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.MeetingsApi;

/**
 * Reads a meeting with the generated client, and prints the kinds of its steps. Arguments: the URL
 * of the platform, an access token, the id of the meeting, and "strict" or "lenient".
 */
public class MeetingSteps {
    public static void main(String[] args) throws Exception {
        ApiClient client = FirstVote.client(args[0], args[1]);
        if (args[3].equals("lenient")) {
            NewEnumValues.readAsNull(client);
        }
        UUID id = UUID.fromString(args[2]);
        var meeting = FirstVote.retry(() -> new MeetingsApi(client).getMeeting(id, null, null));
        System.out.println(meeting.getSteps().stream().map(step -> step.getKind()).toList());
    }
}
