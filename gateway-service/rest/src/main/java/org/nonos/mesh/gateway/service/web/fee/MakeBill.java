package org.nonos.mesh.gateway.service.web.fee;

import com.google.protobuf.ByteString;
import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.admin.fee.NewBillJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.fees.FeesGrpc;
import org.nonos.mesh.local.fees.MakeBillRequest;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Bills a connected peer now for the largest round sum that it owes.")
final class MakeBill {

    private final LayerCalls layers;

    MakeBill(LayerCalls layers) {
        this.layers = layers;
    }

    @PostMapping("/fees/bills")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<BillJson> make(@RequestBody NewBillJson asked) {
        MakeBillRequest request = MakeBillRequest.newBuilder()
                .setPeer(ByteString.copyFrom(Params.node(asked.peer()).toArray()))
                .build();
        return Bills.answer(layers.fees(FeesGrpc.FeesStub::makeBill, request, LayerCalls.LONG));
    }
}
