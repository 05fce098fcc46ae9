# Prepares what a company has before it deploys. $1 is a folder for its certificates.
# Each certificate has DNS names alone, and the keys are in the three usual formats.
mkdir "$1"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=Company -keyout "$1/ca.key" -out "$1/ca.crt"
for each in accounts catalog gateway orders payments shipping; do
    case $each in
        orders) openssl genrsa -traditional ;;
        shipping) openssl ecparam -name prime256v1 -genkey ;;
        *) openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 ;;
    esac >"$1/$each.key"
    openssl req -x509 -key "$1/$each.key" -CA "$1/ca.crt" -CAkey "$1/ca.key" -subj "/CN=$each" -out "$1/$each.crt" \
        -addext "subjectAltName=DNS:$each,DNS:$each.default.svc" -addext basicConstraints=CA:false
    kubectl create secret generic "$each-tls" --from-file="tls.crt=$1/$each.crt" --from-file="tls.key=$1/$each.key" --from-file="$1/ca.crt"
    [ $each = gateway ] || echo "GDD_DB_URL=jdbc:postgresql://database/$each?user=postgres&sslmode=disable" >"$each/.env.prod"
done
echo "GDD_LOGIN_SIGNING_KEYS=$(openssl genpkey -algorithm RSA | grep -v -- - | tr -d '\n')" >>accounts/.env.prod
echo GDD_GATEWAY_STATIC= >gateway/.env.prod
kubectl apply -f "$(dirname "$0")/operator.yaml"
kubectl wait --for condition=established --timeout 2m crd --all
echo '{"apiVersion": "monitoring.coreos.com/v1", "kind": "Prometheus", "metadata": {"name": "main"},
    "spec": {"podMonitorSelector": {"matchLabels": {"release": "stack"}}}}' | kubectl apply -f -
doudou svc monitoring
