package main

import (
	"github.com/IBM/sarama"
	"github.com/xdg-go/scram"
)

func useScram(config *sarama.Config, username, password string) {
	config.Net.SASL.Enable = true
	config.Net.SASL.Mechanism = sarama.SASLTypeSCRAMSHA512
	config.Net.SASL.User, config.Net.SASL.Password = username, password
	config.Net.SASL.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &scramLogin{} }
}

// sarama leaves the SCRAM exchange to another library.
type scramLogin struct{ *scram.ClientConversation }

func (login *scramLogin) Begin(username, password, authorizationID string) error {
	client, err := scram.SHA512.NewClient(username, password, authorizationID)
	if err == nil {
		login.ClientConversation = client.NewConversation()
	}
	return err
}
