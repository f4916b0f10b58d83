package com.rechain.dao.user.shared.web;

import com.rechain.dao.platform.problem.ProblemType;

/** The errors of this service. Their codes are a contract; their titles may be reworded. */
public enum UserProblem implements ProblemType {
    INVALID_CREDENTIALS(401, "The e-mail address or the password is wrong"),
    IDENTITY_NOT_PROVED(401, "The provider has not proved who you are"),
    INVALID_REFRESH_TOKEN(401, "The session has ended; sign in again"),
    INVALID_PROGRAM_TOKEN(401, "The token is unknown, has expired or was revoked"),
    SECOND_FACTOR_REQUIRED(401, "The account needs a second factor after the password"),
    INVALID_SECOND_FACTOR(401, "The second factor was not accepted"),
    INVALID_PASSKEY(401, "The passkey was not accepted"),
    INVALID_WALLET_SIGNATURE(401, "The wallet has not signed this message"),
    SIGN_IN_EXPIRED(401, "The sign-in took too long; begin again"),
    INVALID_CODE(401, "The code is wrong, was used or has expired"),
    FULL_SIGN_IN_REQUIRED(403, "The link is not enough; sign in"),
    RECENT_SIGN_IN_REQUIRED(403, "Confirm who you are first"),
    ACCOUNT_SUSPENDED(403, "The account is suspended"),
    WALLET_ONLY(403, "The wallet is the only way into this account"),
    WRONG_PASSWORD(403, "The current password is wrong"),
    EMAIL_TAKEN(409, "The e-mail address belongs to another account"),
    HANDLE_TAKEN(409, "The handle belongs to another account"),
    IDENTITY_TAKEN(409, "The identity belongs to another account"),
    PASSWORD_EXISTS(409, "The account has a password"),
    LAST_SIGN_IN_METHOD(409, "You could not sign in any more"),
    SLUG_TAKEN(409, "The slug belongs to another space"),
    JOINING_BY_REQUEST(409, "The owners and admins of the space decide who joins"),
    JOINING_BY_INVITATION(409, "Joining the space needs an invitation"),
    ALREADY_INVITED(409, "The person has another invitation to the space"),
    ALREADY_MEMBER(409, "The person is a member of the space"),
    MEMBER_WITHOUT_ADDRESS(409, "A member without an address can have no other role or space"),
    TAKEOVER_WAITS(409, "The membership can move to this account after the running votes"),
    LETTER_CODE_EXISTS(409, "A member has a letter with a code already"),
    USER_BANNED(409, "The person is banned from the space"),
    INVITATION_CLOSED(409, "The invitation cannot be accepted any more"),
    SETTINGS_BY_PROPOSAL_ONLY(409, "Only a proposal can change the settings of the space"),
    SETTINGS_UNUSABLE(409, "No member could publish a proposal with these settings"),
    WEIGHTS_DO_NOT_FIT(409, "These decimals cannot hold all weights of the space"),
    WEIGHT_DECIMALS_IN_USE(409, "A published proposal depends on the decimals of weights"),
    EXECUTION_REUSED(409, "Another action was carried out under this id"),
    LAST_OWNER(409, "A space needs at least one owner"),
    SPACE_CLOSED(409, "The space is closed"),
    SPACE_LIMIT_REACHED(409, "The space has reached one of its limits"),
    LAST_OPERATOR(409, "The platform needs at least one operator"),
    OPERATOR_BY_CONFIGURATION(409, "The configuration of the platform names this operator"),
    USER_IS_OPERATOR(409, "The person is an operator of the platform"),
    TOO_MANY_PROGRAM_TOKENS(409, "You have too many tokens for programs"),
    NO_SECOND_FACTOR(409, "The account has no second factor"),
    PASSKEYS_UNAVAILABLE(409, "This platform has no address that passkeys work with"),
    PASSKEY_TAKEN(409, "The passkey is registered already"),
    TOO_MANY_PASSKEYS(409, "You have too many passkeys"),
    LINK_CLOSED(410, "The link was used before, has expired or was withdrawn"),
    SIGN_IN_CLOSED(410, "The sign-in was finished, has expired or began in another browser"),
    TOO_MANY_DELEGATIONS(409, "You have delegations for too many topics and proposals"),
    NOT_IN_TOKEN_SPACE(409, "This is not possible in a space whose weights come from a token"),
    TOKEN_REFUSED(422, "The token cannot give weights"),
    TOO_MANY_HOLDERS(422, "A vote can have at most a million holders"),
    DELEGATE_NOT_A_MEMBER(422, "A delegate is not a member of the space");

    private final int status;
    private final String title;

    UserProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String title() {
        return title;
    }
}
