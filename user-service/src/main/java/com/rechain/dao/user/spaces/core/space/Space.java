package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.user.shared.picture.PictureChange;
import com.rechain.dao.user.spaces.core.space.founding.NewSpace;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceStatus;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceToken;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import com.rechain.dao.user.spaces.core.template.Joining;
import com.rechain.dao.user.spaces.core.template.SpaceTemplate;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A space, or DAO: a group of members who make decisions together. */
@Entity
@Table(name = "space")
public class Space {
    @Id private UUID id;

    @Column private String slug;

    @Column private String name;

    @Column private String about;

    @Column private @Nullable String logo;

    @Column private @Nullable String cover;

    @Enumerated(EnumType.STRING)
    @Column
    private Visibility visibility;

    @Enumerated(EnumType.STRING)
    @Column
    private Joining joining;

    @Column(name = "ballot_links")
    private boolean ballotLinks;

    @Enumerated(EnumType.STRING)
    @Column
    private @Nullable SpaceTemplate template;

    @Enumerated(EnumType.STRING)
    @Column
    private SpaceStatus status;

    @Column(name = "join_without_weight")
    private boolean joinWithoutWeight;

    @Column(name = "weight_decimals")
    private int weightDecimals;

    @Column(name = "weight_unit")
    private @Nullable String weightUnit;

    @Column(name = "token_chain_id")
    private @Nullable Long tokenChainId;

    @Column(name = "token_contract")
    private @Nullable String tokenContract;

    @Column private boolean official;

    @Column(name = "closed_reason")
    private @Nullable String closedReason;

    @Column(name = "closed_at")
    private @Nullable Instant closedAt;

    @Column(name = "created_by")
    private UUID createdBy;

    @Column(name = "created_at")
    private Instant createdAt;

    @Column(name = "updated_at")
    private Instant updatedAt;

    @Version private long version;

    /** For Hibernate only. */
    protected Space() {}

    static Space create(UUID id, NewSpace values, UUID founder, Instant now) {
        Space space = new Space();
        space.id = id;
        space.slug = values.slug().text();
        space.name = values.name();
        space.about = values.about();
        space.visibility = values.visibility();
        space.joining = values.joining();
        space.ballotLinks = values.ballotLinks();
        space.template = values.template();
        space.status = SpaceStatus.ACTIVE;
        space.joinWithoutWeight = values.joinWithoutWeight();
        space.weightDecimals = values.scale().decimals();
        space.weightUnit = values.scale().unit();
        if (values.token() != null) {
            space.tokenChainId = values.token().chainId();
            space.tokenContract = values.token().contract();
        }
        space.createdBy = founder;
        space.createdAt = now;
        space.updatedAt = now;
        return space;
    }

    /** Changes the fields that {@code change} has; the others stay as they are. */
    void update(SpaceChange change, Instant now) {
        name = change.name() == null ? name : change.name();
        about = change.about() == null ? about : change.about();
        logo = PictureChange.apply(change.logo(), logo);
        cover = PictureChange.apply(change.cover(), cover);
        joinWithoutWeight =
                change.joinWithoutWeight() == null ? joinWithoutWeight : change.joinWithoutWeight();
        visibility = change.visibility() == null ? visibility : change.visibility();
        joining = change.joining() == null ? joining : change.joining();
        ballotLinks = change.ballotLinks() == null ? ballotLinks : change.ballotLinks();
        WeightScale scale = change.applyTo(new WeightScale(weightDecimals, weightUnit));
        weightDecimals = scale.decimals();
        weightUnit = scale.unit();
        updatedAt = now;
    }

    void close(String reason, Instant now) {
        closedReason = reason;
        closedAt = now;
        updatedAt = now;
    }

    void reopen(Instant now) {
        closedReason = null;
        closedAt = null;
        updatedAt = now;
    }

    /**
     * Sets whether this is the official space of its ERC-20 token. Returns true if that changed.
     */
    boolean markOfficial(boolean marked, Instant now) {
        if (official == marked) {
            return false;
        }
        official = marked;
        updatedAt = now;
        return true;
    }

    boolean isClosed() {
        return closedAt != null;
    }

    Visibility visibility() {
        return visibility;
    }

    long version() {
        return version;
    }

    SpaceView view() {
        return new SpaceView(
                id,
                slug,
                name,
                about,
                logo,
                cover,
                visibility,
                joining,
                ballotLinks,
                status,
                isClosed(),
                closedReason,
                joinWithoutWeight,
                weightDecimals,
                weightUnit,
                tokenChainId == null || tokenContract == null
                        ? null
                        : new SpaceToken(tokenChainId, tokenContract),
                official ? true : null,
                null,
                createdAt,
                updatedAt,
                version);
    }
}
