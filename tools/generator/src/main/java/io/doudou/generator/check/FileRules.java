package io.doudou.generator.check;

import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

/** Checks that uploads are parameters and downloads are results, never nested in other types. */
final class FileRules extends Rules {

    @Override
    void check(Service service) {
        for (var method : service.methods()) {
            method.parameters().forEach(this::checkParameter);
            checkResult(method.result(), method.origin());
        }
        service.components().forEach(each -> checkInside(each.use(), each.origin()));
    }

    private void checkParameter(Parameter parameter) {
        var use = parameter.use();
        boolean isUpload = use.value().type() instanceof Type.Upload;
        boolean isList =
                use.type() instanceof Type.ListOf list
                        && !list.isCollection()
                        && list.element().type() instanceof Type.Upload
                        && !list.element().nullable()
                        && !use.nullable();
        if (!isUpload && !isList) {
            checkInside(use, parameter.origin());
        }
    }

    private void checkResult(TypeUse result, Origin origin) {
        boolean isDownload = result.type() instanceof Type.Download;
        if (isDownload && result.nullable()) {
            add(origin, "a download must not be null: throw a Fault with status 404 instead");
        } else if (!isDownload && !(result.type() instanceof Type.Nothing)) {
            checkInside(result, origin);
        }
    }

    private void checkInside(TypeUse use, Origin origin) {
        switch (use.type()) {
            case Type.Upload _ ->
                    add(origin, "an Upload or List<Upload> must be a parameter of its own");
            case Type.Download _ -> add(origin, "a Download must be the whole result of a method");
            case Type.Nothing _ -> add(origin, "void is not a value: write a type");
            default -> use.contained().ifPresent(each -> checkInside(each, origin));
        }
    }
}
