import java.time.OffsetDateTime;
import java.util.UUID;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.*;
import org.openapitools.client.model.*;

/**
 * Signs in, proposes and votes with the generated client, and prints the id of the proposal.
 * Arguments: the address of the platform, and the e-mail address and password of an account.
 */
public class FirstVote {
    interface Call<T> {
        T send() throws ApiException;
    }

    public static void main(String[] args) throws Exception {
        String url = args[0];
        var auth = new AuthApi(client(url));
        var login = new LoginRequest().email(args[1]).password(args[2]);
        ApiClient person = client(url, retry(() -> auth.signIn(login)).getAccessToken());

        // A person creates the token once. The program keeps it, and exchanges it when it starts.
        var wanted =
                new CreateTokenRequest()
                        .name("First vote")
                        .scope(TokenScope.MANAGE)
                        .expiresInDays(1)
                        .currentPassword(args[2]);
        String token = retry(() -> new UsersApi(person).createProgramToken(wanted)).getToken();
        var exchange = new ProgramTokenRequest().token(token);
        ApiClient program =
                client(url, retry(() -> auth.exchangeProgramToken(exchange)).getAccessToken());

        UUID proposal = propose(program);
        var votes = new VotesApi(program);
        var ballot = new BallotRequest().choice(new Choice(1)).reason("It looks splendid.");
        String key = newKey();
        Receipt receipt = retry(() -> votes.castBallot(proposal, ballot, key));
        await(() -> votes.tally(proposal, null).getBallots() == 1);
        System.out.println(receipt.getProposalId());
    }

    /** Creates a space with a proposal, and waits until voting is open. */
    static UUID propose(ApiClient client) throws Exception {
        String spaceKey = newKey();
        var space = new CreateSpaceRequest().slug("keepers-" + spaceKey).name("Lighthouse keepers");
        UUID spaceId = retry(() -> new SpacesApi(client).createSpace(space, spaceKey)).getId();

        var proposals = new ProposalsApi(client);
        var draft =
                new DraftRequest()
                        .spaceId(spaceId)
                        .title("Paint the lighthouse red and white")
                        .body("The paint is peeling, and stripes can be seen from furthest away.")
                        .system(DraftRequest.SystemEnum.BASIC)
                        .endsAt(OffsetDateTime.now().plusHours(1));
        String draftKey = newKey();
        UUID id = retry(() -> proposals.createDraft(draft, draftKey)).getId();
        String publishKey = newKey();
        retry(() -> proposals.publishProposal(id, publishKey, null));
        // The state is a String, but an enum in clients from contracts that declare it closed.
        await(() -> proposals.getProposal(id, null).getState().toString().equals("ACTIVE"));
        return id;
    }

    /** An idempotency key, which makes it safe to repeat a request. */
    static String newKey() {
        return UUID.randomUUID().toString();
    }

    static void await(Call<Boolean> condition) throws Exception {
        for (int attempt = 1; !retry(condition); attempt++) {
            if (attempt == 600) {
                throw new IllegalStateException("Gave up waiting after two minutes");
            }
            Thread.sleep(200);
        }
    }

    static <T> T retry(Call<T> call) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.send();
            } catch (ApiException e) {
                if (attempt == 20 || (e.getCode() != 429 && e.getCode() < 502)) {
                    throw e;
                }
                Thread.sleep(1000 * e.getResponseHeaders().firstValueAsLong("Retry-After").orElse(1));
            }
        }
    }

    static ApiClient client(String url) {
        var client = new ApiClient();
        client.updateBaseUri(url);
        return client;
    }

    static ApiClient client(String url, String accessToken) {
        return client(url)
                .setRequestInterceptor(request ->
                        request.header("Authorization", "Bearer " + accessToken));
    }
}
