package org.nonos.mesh.apps.releases.service.web.token;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.token.CreatedTokenJson;
import org.nonos.mesh.admin.token.PublishTokenJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.PublishTokens;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Creates a token that can only publish under `label`, which is written `LABEL.ZONE`, undo its own release, and read that label's status. With `scope=download`, the token can only read the follow of that label, and the content of its release. With `scope=manager` and no label, it creates [a capsule manager's token](rest.md#authentication). Only this response contains the secret.")
record CreatePublishToken(PublishTokens tokens) {

    @PostMapping("/publish-tokens")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<CreatedTokenJson> create(
            @RequestParam(defaultValue = "") String label,
            @RequestParam(defaultValue = "") String description,
            @RequestParam(defaultValue = PublishTokenJson.PUBLISH) String scope) {
        if (scope.equals(PublishTokenJson.MANAGER) && label.isEmpty()) {
            return Blocking.call(() -> tokens.createForManager(description));
        }
        boolean downloads = scope.equals(PublishTokenJson.DOWNLOAD);
        if (!scope.equals(PublishTokenJson.PUBLISH) && !downloads) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "The scope must be publish or download, which need a label, or manager, which takes none.");
        }
        LabelName name = LabelName.parse(label)
                .asOptional()
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_REQUEST, "Write the label as LABEL.ZONE, as in stable.shop."));
        return Blocking.call(() -> downloads
                ? tokens.createForDownloads(name.text(), description)
                : tokens.create(name.text(), description));
    }
}
